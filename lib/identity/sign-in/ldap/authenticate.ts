import { AppError } from '@/lib/core/errors/errors';
import { bindForSearch, type Connection, resultCode } from './connect';
import type { Person } from './people';

/** Constraint violation, inappropriate authentication, invalid credentials, insufficient access, unwilling to perform. */
const REJECTIONS = [19, 48, 49, 50, 53];

/** Returns whether the directory accepts the user's password. Throws SIGN-IN-PASSWORD-EXPIRED. */
export async function isPasswordOf(
  connection: Connection,
  person: Person,
  password: string,
): Promise<boolean> {
  // Directories treat an empty password as an anonymous bind, which succeeds. Some cut a password at a NUL.
  if (password === '' || password.includes('\0')) return false;
  connection.hasSentPassword = true;
  try {
    await connection.client.bind(person.dn, password);
  } catch (error) {
    if (!REJECTIONS.includes(resultCode(error) ?? 0)) throw error;
    // Active Directory reports these two only for a correct password.
    if (!/\bdata (532|773)\b/.test((error as Error).message)) return false;
    throw new AppError('SIGN-IN-PASSWORD-EXPIRED', {
      en: 'Your company password has expired or must be changed. Change it, then sign in again.',
      zh: '您的域密码已过期或需要修改，请修改后重新登录。',
    });
  }
  await bindForSearch(connection);
  return true;
}

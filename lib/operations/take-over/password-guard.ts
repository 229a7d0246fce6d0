import { forgetRejection, type Login, rejectionOf, takeLoginSlot } from '@/lib/core/access/login-guard';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { TakeOverInput } from './take-over';

const rejected = (user: string, seen: string): AppError =>
  new AppError('TAKE-PASSWORD', {
    en: `DolphinDB rejected the password of ${user}.`,
    zh: `DolphinDB 拒绝了 ${user} 的密码。`,
    seen,
    remedy: {
      en: 'Correct `user` or `password`. Deck does not send a rejected password again, because that can lock the account. If you have fixed the account instead, set `retryLogin`.',
      zh: '请更正 `user` 或 `password`。为避免账户被锁定，Deck 不会再次发送被拒绝的密码。如已在服务器端修复账户，请设置 `retryLogin`。',
    },
  });

/** Runs `signIn` unless this cluster has rejected the password. Unlike a person, a script repeats a wrong one until the account is locked. */
export async function guardPassword<T>(
  { found, user, password, retryLogin }: TakeOverInput & { retryLogin?: boolean },
  signIn: () => Promise<T>,
): Promise<T> {
  const login: Login = { kind: 'dolphindb', scope: `take-over ${sha256(found)}`, user, secret: password };
  const slot = await takeLoginSlot(login);
  try {
    if (retryLogin) await forgetRejection(login);
    const earlier = rejectionOf(login);
    if (earlier) throw rejected(user, earlier.seen);
    return await signIn();
  } catch (error) {
    if (!isAppError(error) || error.code !== 'DDB-AUTH') throw error;
    const { seen = '' } = error.detail;
    await slot.reject(seen);
    throw rejected(user, seen);
  } finally {
    slot.end();
  }
}

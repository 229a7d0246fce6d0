import 'server-only';
import { z } from 'zod';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { expecting } from '@/lib/core/input/rule';
import { logger } from '@/lib/core/logger';
import { authContext } from '@/lib/identity/auth/auth';
import { returnUrl } from '@/lib/identity/auth/return-url';
import { requestAddress } from '@/lib/identity/auth/session';
import { countTry, forgetTries, refundTry, triesOf } from '@/lib/identity/auth/throttle';
import { db } from '@/lib/platform/db/client';
import { auditRefusal } from './audit';
import { admit, cleanName, type Identity } from './identities';
import { isPasswordOf } from './ldap/authenticate';
import { type Ldap, withDirectory } from './ldap/connect';
import { groupReader } from './ldap/groups';
import { findByName } from './ldap/people';
import { activeProvider } from './providers';
import { afterFirstStep, refused } from './steps';

export const SignInInput = z.object({
  username: z
    .string()
    .min(1)
    .max(100)
    .refine((name) => !name.includes('\0'), expecting({ en: 'your user name', zh: '用户名' }, 'li.wei')),
  password: z.string().min(1).max(200),
});
export type SignInInput = z.infer<typeof SignInInput>;

/** Takes as long for an unknown or disabled user as for a wrong password. */
async function localUser({ username, password }: SignInInput): Promise<string> {
  const account = await db().account.findFirst({
    where: { providerId: 'credential', user: { username: username.toLowerCase(), source: 'local' } },
    include: { user: true },
  });
  const hashing = (await authContext()).password;
  if (!account?.password) {
    await hashing.hash(password);
    throw refused();
  }
  if (!(await hashing.verify({ hash: account.password, password })) || account.user.disabledAt)
    throw refused();
  return account.userId;
}

/** Adds the key of the directory entry to `keys`, because one user can type several names. */
function askDirectory(config: Ldap, input: SignInInput, keys: string[]): Promise<Identity | undefined> {
  return withDirectory(config, async (connection) => {
    const [person, other] = await findByName(connection, input.username);
    if (!person || other || person.disabled) return undefined;
    const key = `directory-entry:${person.subject}`;
    await countTry([key]);
    keys.push(key);
    if (!(await isPasswordOf(connection, person, input.password))) return undefined;
    const groups = await groupReader(connection)(person);
    return { source: 'ldap', subject: person.subject, name: person.name || input.username, groups };
  });
}

async function directoryUser(config: Ldap, input: SignInInput, keys: string[]): Promise<string> {
  const identity = await askDirectory(config, input, keys).catch(async (error: unknown) => {
    if (!isAppError(error) || ['SIGN-IN-WAIT', 'SIGN-IN-PASSWORD-EXPIRED'].includes(error.code)) throw error;
    logger().warn({ code: error.code, seen: error.detail.seen }, error.text.en);
    await refundTry(keys);
    throw new AppError('SIGN-IN-DIRECTORY', {
      en: 'Deck cannot check your password, because the company directory is unavailable.',
      zh: '企业目录服务不可用，Deck 无法验证您的密码。',
      remedy: {
        en: 'Try again later. Users with a local Deck account can still sign in. An administrator can test the connection to the company directory under Administration → Sign-in.',
        zh: '请稍后重试。本地用户仍可登录，管理员可在“系统管理 → 登录方式”中测试目录服务。',
      },
    });
  });
  if (!identity) throw refused();
  return admit(identity, config);
}

/**
 * Checks a user name and password, and returns the page that comes next: `back`, or the second step.
 * The name of a local user never reaches the directory. Throws SIGN-IN-REFUSED for every wrong name or password, and SIGN-IN-WAIT.
 */
export async function signIn(input: SignInInput, back?: unknown): Promise<string> {
  const isLocal = await db().user.count({
    where: { username: input.username.toLowerCase(), source: 'local' },
  });
  const directory = isLocal ? undefined : await activeProvider('ldap');
  const address = await requestAddress();
  const own = [
    triesOf(directory ? cleanName(input.username) : input.username),
    ...(address ? [`address:${address}`] : []),
  ];
  // Counted separately, so that attempts waiting for the directory never block a local administrator.
  const keys = directory ? own.map((key) => `directory-${key}`) : own;
  await countTry(keys);
  let userId: string;
  try {
    userId = directory ? await directoryUser(directory, input, keys) : await localUser(input);
  } catch (error) {
    await auditRefusal(input.username, directory ? 'ldap' : 'local', error);
    throw error;
  }
  await forgetTries(keys);
  return afterFirstStep(userId, returnUrl(back));
}

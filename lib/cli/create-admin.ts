import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { hashPassword } from 'better-auth/crypto';
import { insertFirstAdministrator, requireNoUser } from '@/lib/identity/auth/create-user';
import { UserName } from '@/lib/identity/auth/password';
import { CreateTokenInput } from '@/lib/identity/tokens/schemas';
import { insertToken } from '@/lib/identity/tokens/tokens';
import { auditingRefusal } from '@/lib/platform/audit/denied';
import { db } from '@/lib/platform/db/client';
import { isSharedDatabase, LeaseStore } from '@/lib/platform/db/postgresql/lease-store';
import { dataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { localActor } from './local-actor';
import { newPassword } from './new-password';
import { printable } from './printable';
import type { Flags } from './usage';
import { UsageError } from './usage-error';

function tokenOf({ name = 'setup', days = '30' }: Flags): CreateTokenInput {
  const token = CreateTokenInput.safeParse({
    name,
    role: 'administrator',
    clusterIds: null,
    days: Number(days),
  });
  if (token.success) return token.data;
  throw new UsageError(
    token.error.issues[0]?.path[0] === 'days'
      ? { en: '--days must be a whole number from 1 to 365', zh: '--days 须为 1 到 365 的整数' }
      : {
          en: '--name must be 1 to 60 characters long, without control characters',
          zh: '--name 须为 1 到 60 个字符，且不含控制字符',
        },
  );
}

/** Creates the tables if they are missing, without disturbing a Deck that runs or starts. Returns false after printing why not. */
async function prepareDatabase(dataDir: string): Promise<boolean> {
  if (isSharedDatabase()) {
    const store = new LeaseStore(appDir);
    await store.read(dataDir).finally(() => store.close());
    return true;
  }
  const args = [
    path.join(appDir, 'server/database/migrate.mjs'),
    path.join(dataDir, 'deck.db'),
    '--if-needed',
  ];
  return spawnSync(process.execPath, args, { stdio: ['ignore', 2, 2] }).status === 0;
}

/** Creates the first administrator with an API token. Standard output gets only the token. */
export async function createAdmin({ argument: name, flags, locale }: Invocation): Promise<number> {
  if (name === undefined)
    throw new UsageError({
      en: 'usage: deck create-admin USER < file-with-the-password',
      zh: '用法：deck create-admin USER < 密码文件',
    });
  if (!UserName.safeParse(name).success)
    throw new UsageError({
      en: 'a user name has 2 to 40 letters, digits, dots, dashes or underscores',
      zh: '用户名须为 2 到 40 个字母、数字、点、短横线或下划线',
    });
  const token = tokenOf(flags);
  const dataDir = dataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  if (!(await prepareDatabase(dataDir))) return 1;
  const actor = localActor('create-admin', flags);
  const attempt = { action: 'user.create-first', objectType: 'user', objectName: name } as const;
  const { secret } = await auditingRefusal(actor, attempt, async () => {
    await requireNoUser();
    // Not through auth(), which would create a key: with PostgreSQL, the real one may be on another server.
    const hash = await hashPassword(await newPassword(locale, flags['password-file']));
    return db().$transaction(async (tx) => {
      const ownerId = await insertFirstAdministrator(tx, name, hash, actor);
      return insertToken(tx, token, { ownerId, access: { deck: 'administrator', clusters: {} } }, actor);
    });
  });
  const where = isSharedDatabase() ? 'PostgreSQL' : dataDir;
  const done = {
    en: `Created the administrator ${name} in ${where}, with a ${token.days}-day API token. Save the token now: Deck cannot show it again.`,
    zh: `已在 ${where} 中创建管理员 ${name} 及其 API 令牌（有效期 ${token.days} 天）。令牌不会再次显示，请立即保存。`,
  };
  console.error(printable(done[locale]));
  console.log(secret);
  return 0;
}

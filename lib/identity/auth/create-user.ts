import 'server-only';
import { randomUUID } from 'node:crypto';
import { asRole } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { noteHttpsDefault } from '@/lib/platform/settings/https-default';
import { authContext } from './auth';
import { storeAccess } from './grants';
import { CreateUserInput } from './schemas';
import { requireWithinToken } from './token-limits';

async function insertUser(
  tx: Tx,
  input: Pick<CreateUserInput, 'username' | 'role'>,
  passwordHash: string,
): Promise<string> {
  const id = randomUUID();
  const username = input.username.toLowerCase();
  await tx.user.create({
    data: {
      id,
      name: input.username,
      username,
      displayUsername: input.username,
      email: `${username}@deck.invalid`,
      role: input.role,
    },
  });
  await tx.account.create({
    data: { id: randomUUID(), userId: id, accountId: id, providerId: 'credential', password: passwordHash },
  });
  return id;
}

async function hashPassword(password: string): Promise<string> {
  const context = await authContext();
  return context.password.hash(password);
}

const nameTaken = (name: string) =>
  new AppError('USER-NAME-TAKEN', {
    en: `A user named ${name} already exists.`,
    zh: `用户 ${name} 已存在。`,
  });

/** Adds a user. One that a token adds gets a password that no one knows. Throws USER-NAME-TAKEN and ACCESS-TOKEN-LIMIT. */
export async function createUser(
  raw: Omit<CreateUserInput, 'password'> & { password?: string | undefined },
  actor: Actor,
): Promise<string> {
  requireWithinToken(actor, raw);
  const input = CreateUserInput.parse(actor.token ? { ...raw, password: randomUUID() } : raw);
  const hash = await hashPassword(input.password);
  if (await db().user.findUnique({ where: { username: input.username.toLowerCase() } }))
    throw nameTaken(input.username);
  return db().$transaction(async (tx) => {
    const id = await insertUser(tx, input, hash);
    await writeAudit(tx, actor, {
      action: 'user.create',
      ...about('user', id, input.username),
      details: { role: input.role },
    });
    if (input.clusters)
      await storeAccess(tx, id, { deck: asRole(input.role), clusters: input.clusters }, actor);
    return id;
  });
}

/** Returns whether there are no users yet, in which case the next visitor creates the first administrator. */
export async function needsFirstUser(): Promise<boolean> {
  return (await db().user.count()) === 0;
}

/** Throws SETUP-DONE if there is any user, even a disabled one. */
export async function requireNoUser(tx: Pick<Tx, 'user'> = db()): Promise<void> {
  if ((await tx.user.count()) > 0)
    throw new AppError('SETUP-DONE', {
      en: 'The first administrator already exists. Sign in.',
      zh: '首个管理员已创建，请登录。',
    });
}

/** Adds the first administrator in the caller's transaction, which excludes other processes too. Throws SETUP-DONE. */
export async function insertFirstAdministrator(
  tx: Tx,
  username: string,
  passwordHash: string,
  actor?: Actor,
): Promise<string> {
  await requireNoUser(tx);
  const id = await insertUser(tx, { username, role: 'administrator' }, passwordHash);
  await noteHttpsDefault(tx);
  await writeAudit(tx, actor ?? { userName: username, userId: id }, {
    action: 'user.create-first',
    ...about('user', id, username),
  });
  return id;
}

/** Adds the first administrator. Throws SETUP-DONE if someone else has already done so. */
export async function createFirstAdministrator(raw: Omit<CreateUserInput, 'role'>): Promise<void> {
  const input = CreateUserInput.parse({ ...raw, role: 'administrator' });
  const hash = await hashPassword(input.password);
  await db().$transaction((tx) => insertFirstAdministrator(tx, input.username, hash));
}

import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import { AppError } from '@/lib/errors';
import { auth } from './auth';
import { refuseLastAdministrator } from './grants';
import { UpdateUserInput } from './schemas';
import { endStreamsOf } from './streams';
import { forgetTries, triesOf } from './throttle';

/** Changes a user's role, password or disabled state; ends that user's sessions, and with a new password the wait after wrong ones; throws USER-LAST-ADMIN. */
export async function updateUser(raw: UpdateUserInput, actor: Actor): Promise<void> {
  const input = UpdateUserInput.parse(raw);
  const hash = input.password ? await (await auth().$context).password.hash(input.password) : undefined;
  await db().$transaction(async (tx) => {
    const user = await tx.user.findUniqueOrThrow({ where: { id: input.id } });
    const losesAdmin =
      user.role === 'administrator' &&
      (input.disabled === true || (input.role && input.role !== 'administrator'));
    if (losesAdmin) await refuseLastAdministrator(tx, user.id);
    await tx.user.update({
      where: { id: user.id },
      data: {
        ...(input.role ? { role: input.role } : {}),
        ...(input.disabled === undefined ? {} : { disabledAt: input.disabled ? new Date() : null }),
      },
    });
    if (hash) {
      await forgetTries([triesOf(user.username ?? user.name)], tx);
      await tx.account.updateMany({
        where: { userId: user.id, providerId: 'credential' },
        data: { password: hash },
      });
    }
    if (hash || input.disabled) await tx.session.deleteMany({ where: { userId: user.id } });
    const details = { role: input.role, disabled: input.disabled, passwordChanged: Boolean(hash) };
    await writeAudit(tx, actor, { action: 'user.update', ...about('user', user.id, user.name), details });
  });
  if (hash || input.disabled || input.role) endStreamsOf(input.id);
}

/** Deletes a user and their sessions. Their name remains on past records. Throws USER-SELF and USER-LAST-ADMIN. */
export async function deleteUser(id: string, actor: Actor): Promise<void> {
  if (id === actor.userId)
    throw new AppError('USER-SELF', {
      en: 'You cannot delete your own account. Ask another administrator.',
      zh: '不能删除自己的账户，请由其他管理员操作。',
    });
  await db().$transaction(async (tx) => {
    const user = await tx.user.findUniqueOrThrow({ where: { id } });
    if (user.role === 'administrator') await refuseLastAdministrator(tx, id);
    await tx.user.delete({ where: { id } });
    await writeAudit(tx, actor, { action: 'user.delete', ...about('user', id, user.name) });
  });
  endStreamsOf(id);
}

export interface UserRow {
  id: string;
  username: string;
  role: string;
  disabled: boolean;
  createdAt: string;
}

/** Returns all users in order of their names, without any secret. */
export async function listUsers(): Promise<UserRow[]> {
  const users = await db().user.findMany({ orderBy: { username: 'asc' } });
  return users.map((u) => ({
    id: u.id,
    username: u.displayUsername ?? u.name,
    role: u.role,
    disabled: u.disabledAt !== null,
    createdAt: u.createdAt.toISOString(),
  }));
}

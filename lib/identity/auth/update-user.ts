import 'server-only';
import { type Access, accessFrom, asRole } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { releaseUser } from '@/lib/platform/settings/restore-hold';
import { authContext } from './auth';
import { accessChanged, refuseLastAdministrator, storeAccess } from './grants';
import { revokeTokens } from './revoke-tokens';
import { type SavedUser, savedUser, withGrants } from './saved-user';
import { UpdateUserInput } from './schemas';
import { endStreamsOf } from './streams';
import { forgetTries, triesOf } from './throttle';
import { requireWithinToken } from './token-limits';

const managedElsewhere = () =>
  new AppError('USER-EXTERNAL', {
    en: 'This user signs in through your company’s user directory, so their password and roles cannot be changed in Deck.',
    zh: '该用户通过企业目录登录，无法在 Deck 中修改其密码和角色。',
    remedy: {
      en: 'To change this user’s roles, change their groups in the company directory.',
      zh: '如需修改该用户的角色，请在企业目录中调整其所属的组。',
    },
  });

async function endWorkOf(id: string, { userName }: Actor): Promise<void> {
  endStreamsOf(id);
  // Loaded late, as in `accessChanged`.
  const { endShellsOf } = await import('@/lib/protocols/dolphindb/shell');
  await endShellsOf(id, userName);
}

/**
 * Changes a user's roles, password or disabled state. Disabling the user or setting a password ends their sessions.
 * A new password also revokes their API tokens and resets the sign-in throttle. Either a new password or enabling the
 * user lifts their hold after a restore. Throws USER-LAST-ADMIN and USER-EXTERNAL.
 */
export async function updateUser(raw: UpdateUserInput, actor: Actor): Promise<void> {
  const { id, role, clusters, disabled, password } = UpdateUserInput.parse(raw);
  const hash = password ? await (await authContext()).password.hash(password) : undefined;
  const rolesChanged = await db().$transaction(async (tx) => {
    const user = await tx.user.findUniqueOrThrow({ where: { id }, include: { grants: true } });
    requireWithinToken(actor, { role, password, disabled }, user);
    if (user.source !== 'local' && (role || clusters || hash)) throw managedElsewhere();
    if (disabled && user.role === 'administrator') await refuseLastAdministrator(tx, id);
    const wasDisabled = user.disabledAt !== null;
    if (disabled !== undefined)
      await tx.user.update({ where: { id }, data: { disabledAt: disabled ? new Date() : null } });
    if (hash) {
      await forgetTries([triesOf(user.username ?? user.name)], tx);
      await tx.account.updateMany({
        where: { userId: id, providerId: 'credential' },
        data: { password: hash },
      });
      await revokeTokens(tx, { ownerId: id }, actor);
    }
    if (hash || (disabled === false && wasDisabled)) await releaseUser(tx, id);
    if (hash || disabled) await tx.session.deleteMany({ where: { userId: id } });
    if (hash || disabled !== undefined)
      await writeAudit(tx, actor, {
        action: 'user.update',
        ...about('user', id, user.name),
        details: { disabled, passwordChanged: Boolean(hash) },
        change: { before: { disabled: wasDisabled }, after: { disabled: disabled ?? wasDisabled } },
      });
    const access = {
      deck: asRole(role ?? user.role),
      clusters: clusters ?? accessFrom(user.grants).clusters,
    };
    return storeAccess(tx, id, access, actor);
  });
  if (rolesChanged) await accessChanged(id, actor);
  if (hash || disabled) await endWorkOf(id, actor);
}

/** Deletes a user and their sessions. Their name remains on past records. Throws USER-SELF and USER-LAST-ADMIN. */
export async function deleteUser(id: string, actor: Actor): Promise<void> {
  if (id === actor.userId)
    throw new AppError('USER-SELF', {
      en: 'You cannot delete your own account. Ask another administrator.',
      zh: '不能删除自己的账户，请由其他管理员操作。',
    });
  await db().$transaction(async (tx) => {
    const user = await tx.user.findUniqueOrThrow({ where: { id }, include: withGrants });
    if (user.role === 'administrator') await refuseLastAdministrator(tx, id);
    await tx.user.delete({ where: { id } });
    await writeAudit(tx, actor, {
      action: 'user.delete',
      ...about('user', id, user.name),
      change: { before: savedUser(user), after: null },
    });
  });
  await endWorkOf(id, actor);
}

export interface UserRow {
  id: string;
  username: string;
  /** The role on Deck and all clusters, or `none`. */
  role: string;
  clusters: Access['clusters'];
  /** local | ldap | oidc */
  source: string;
  disabled: boolean;
  createdAt: string;
  saved: SavedUser;
}

/** Returns all users sorted by name, without secrets. */
export async function listUsers(): Promise<UserRow[]> {
  const users = await db().user.findMany({ include: withGrants, orderBy: { username: 'asc' } });
  return users.map((u) => ({
    id: u.id,
    username: u.displayUsername ?? u.name,
    role: u.role,
    clusters: accessFrom(u.grants).clusters,
    source: u.source,
    disabled: u.disabledAt !== null,
    createdAt: u.createdAt.toISOString(),
    saved: savedUser(u),
  }));
}

export interface GrantableCluster {
  id: string;
  name: string;
  deployed: boolean;
  /** Operators query with their own DolphinDB accounts. */
  ownAccounts: boolean;
}

/** Returns the clusters on which an administrator can give roles, by name: deployed ones, and drafts that already have some. */
export async function grantableClusters(): Promise<GrantableCluster[]> {
  const clusters = await db().cluster.findMany({
    where: { OR: [{ deployedAt: { not: null } }, { grants: { some: {} } }] },
    select: { id: true, name: true, deployedAt: true, ownAccounts: true, operatorAccounts: true },
    orderBy: { name: 'asc' },
  });
  return clusters.map(({ id, name, deployedAt, ownAccounts, operatorAccounts }) => ({
    id,
    name,
    deployed: deployedAt !== null,
    ownAccounts: ownAccounts || operatorAccounts,
  }));
}

import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { type Access, accessFrom, can, NO_ROLE, roleOn } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { savedUser, withGrants } from './saved-user';
import { endStreamsOf } from './streams';

/** Returns a user's access, or undefined if the user is deleted or disabled. */
export async function accessOf(userId: string): Promise<Access | undefined> {
  const user = await db().user.findFirst({
    where: { id: userId, disabledAt: null },
    select: { role: true, grants: { select: { clusterId: true, role: true } } },
  });
  return user ? accessFrom([{ role: user.role }, ...user.grants]) : undefined;
}

/** Throws USER-LAST-ADMIN if this is the last local administrator, who can sign in while a directory is down. */
export async function refuseLastAdministrator(tx: Tx, id: string): Promise<void> {
  const local = { role: 'administrator', source: 'local' };
  const isLocal = (await tx.user.count({ where: { ...local, id } })) > 0;
  if (isLocal && (await tx.user.count({ where: { ...local, disabledAt: null, id: { not: id } } })) === 0) {
    throw new AppError('USER-LAST-ADMIN', {
      en: 'This is the last active administrator with a local password, and Deck must always have one. Make another local user an administrator first.',
      zh: '这是最后一个有效的本地管理员，Deck 必须至少保留一个。请先将其他本地用户设为管理员。',
    });
  }
}

/**
 * Replaces a user's roles inside the caller's transaction, and audits the change. Clusters that no longer exist are
 * skipped. Returns whether anything changed. Throws USER-LAST-ADMIN.
 */
export async function storeAccess(tx: Tx, userId: string, access: Access, actor: Actor): Promise<boolean> {
  const user = await tx.user.findUniqueOrThrow({ where: { id: userId }, include: withGrants });
  const clusters = await tx.cluster.findMany({
    where: { id: { in: Object.keys(access.clusters) } },
    select: { id: true },
    orderBy: { name: 'asc' },
  });
  const role = access.deck ?? NO_ROLE;
  const grants = clusters.map(({ id }) => ({ userId, clusterId: id, role: access.clusters[id] ?? NO_ROLE }));
  if (role === user.role && isDeepStrictEqual(accessFrom(grants), accessFrom(user.grants))) return false;
  if (user.role === 'administrator' && role !== 'administrator') await refuseLastAdministrator(tx, userId);
  await tx.clusterGrant.deleteMany({ where: { userId } });
  await tx.clusterGrant.createMany({ data: grants });
  const after = await tx.user.update({ where: { id: userId }, data: { role }, include: withGrants });
  const before = accessFrom([{ role: user.role }, ...user.grants]);
  const isRaised = (clusterId?: string) => {
    const now = roleOn(access, clusterId);
    return now !== undefined && !can(before, now, clusterId);
  };
  await writeAudit(tx, actor, {
    action: 'user.update',
    ...about('user', userId, user.name),
    // Second approval reads `promoted`.
    details: { role, promoted: isRaised() || clusters.some(({ id }) => isRaised(id)) },
    change: { before: savedUser(user), after: savedUser(after) },
  });
  return true;
}

/** Ends a user's streams, and their Query sessions on clusters that they no longer operate. Call it after the commit. */
export async function accessChanged(userId: string, actor: Actor): Promise<void> {
  endStreamsOf(userId);
  const access = (await accessOf(userId)) ?? { clusters: {} };
  // Loaded late, so that checking a role does not load the DolphinDB client.
  const { endShells } = await import('@/lib/protocols/dolphindb/shell');
  await endShells(
    ({ owner, place }) => owner === userId && !can(access, 'operator', place.split(' ')[0]),
    actor.userName,
  );
}

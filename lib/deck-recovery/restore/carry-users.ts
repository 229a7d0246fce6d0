// Keeps users from regaining access that they lost after the backup. No user gains a role here.
import { NO_ROLE } from '@/lib/core/access/access';
import { type RoleName, roles } from '@/lib/core/access/roles';
import { storedNow } from '@/lib/platform/db/offline';
import { insert, isNewer, type Merge, reencrypted, update } from './merge';
import { byId, type Row, type Tables, timeOf } from './tables';

const rankOf = (role: Row[string]): number => roles.indexOf(role as RoleName);

/** A user's role on one cluster. */
function rankOn({ ClusterGrant = [] }: Tables, user: Row, clusterId: unknown): number {
  const grant = ClusterGrant.find((each) => each.userId === user.id && each.clusterId === clusterId);
  return Math.max(rankOf(user.role), rankOf(grant?.role));
}

/** Sets the user's role to the lower of the two, on Deck and on each cluster. */
async function carryRoles(merge: Merge, user: Row, later: Row): Promise<void> {
  const { sql, restored, replaced } = merge;
  const deck = Math.min(rankOf(user.role), rankOf(later.role));
  const known = byId(replaced.Cluster);
  const grants = (restored.Cluster ?? []).map(({ id: clusterId }) => {
    const had = rankOn(restored, user, clusterId);
    const granted = rankOn(restored, { id: user.id }, clusterId);
    // The replaced database says nothing about grants on a cluster that it lacks.
    const limit =
      known.has(clusterId) && replaced.ClusterGrant ? rankOn(replaced, later, clusterId) : granted;
    return { clusterId, had, rank: Math.max(deck, Math.min(had, limit)) };
  });
  if (deck === rankOf(user.role) && grants.every(({ had, rank }) => rank === had)) return;
  await update(merge, 'User', user, { role: roles[deck] ?? NO_ROLE });
  if (restored.ClusterGrant) await sql.run('DELETE FROM ClusterGrant WHERE userId = ?', [user.id]);
  for (const { clusterId, rank } of grants)
    if (rank > deck) await insert(sql, 'ClusterGrant', { userId: user.id, clusterId, role: roles[rank] });
  merge.notes.push({
    en: `${user.name} keeps the lower roles that were set after the backup.`,
    zh: `${user.name} 的角色在备份之后被降低，现沿用降低后的角色。`,
  });
}

async function carryPassword(merge: Merge, user: Row): Promise<void> {
  const accountIn = ({ Account }: Tables): Row | undefined =>
    Account?.find(({ userId, providerId }) => userId === user.id && providerId === 'credential');
  const ours = accountIn(merge.restored);
  const theirs = accountIn(merge.replaced);
  if (!ours || !theirs || ours.password === theirs.password) return;
  if (!isNewer(merge, theirs.updatedAt, ours.updatedAt)) return;
  await update(merge, 'Account', ours, { password: theirs.password, updatedAt: theirs.updatedAt });
  merge.notes.push({
    en: `${user.name} keeps the password that was set after the backup.`,
    zh: `${user.name} 沿用备份之后设置的密码。`,
  });
}

async function carryRecoveryCodes({ sql, replaced }: Merge, user: Row): Promise<void> {
  if (!replaced.RecoveryCode) return;
  await sql.run('DELETE FROM RecoveryCode WHERE userId = ?', [user.id]);
  for (const { id, userId } of replaced.RecoveryCode)
    if (userId === user.id) await insert(sql, 'RecoveryCode', { id, userId });
}

async function carrySecondFactor(merge: Merge, user: Row): Promise<void> {
  const { sql, restored, replaced, notes } = merge;
  if (!replaced.TwoFactor) return;
  const ours = restored.TwoFactor?.find(({ id }) => id === user.id);
  const theirs = replaced.TwoFactor.find(({ id }) => id === user.id);
  if (ours && theirs && ours.createdAt === theirs.createdAt) {
    if (!merge.isLater && Number(theirs.lastStep) <= Number(ours.lastStep)) return;
    // Codes that have been used must stay used.
    await update(merge, 'TwoFactor', ours, { lastStep: theirs.lastStep });
    return carryRecoveryCodes(merge, user);
  }
  if (!(ours || theirs) || !(merge.isLater || timeOf(theirs?.createdAt) > merge.backupAt)) return;
  const secretSealed = theirs && reencrypted(merge, 'TwoFactor', theirs, 'secretSealed');
  if (theirs && !secretSealed) {
    await disable(merge, user, storedNow());
    notes.push({
      en: `${user.name} is disabled, because the second factor that was set up after the backup cannot be decrypted.`,
      zh: `无法解密 ${user.name} 在备份之后设置的双重认证，已停用该用户。`,
    });
    return;
  }
  await sql.run('DELETE FROM RecoveryCode WHERE userId = ?', [user.id]);
  await sql.run('DELETE FROM TwoFactor WHERE id = ?', [user.id]);
  if (theirs) {
    const { id, lastStep, createdAt } = theirs;
    await insert(sql, 'TwoFactor', { id, secretSealed, lastStep, createdAt });
    await carryRecoveryCodes(merge, user);
  }
  notes.push(
    theirs
      ? {
          en: `${user.name} keeps the second factor that was set up after the backup.`,
          zh: `${user.name} 沿用备份之后设置的双重认证。`,
        }
      : {
          en: `The second factor of ${user.name} stays removed.`,
          zh: `${user.name} 的双重认证保持已移除状态。`,
        },
  );
}

/** Unless `removedAt` equals `disabledAt`, signing in through a directory does not enable the user again. */
async function disable(
  merge: Merge,
  user: Row,
  disabledAt: Row[string],
  removedAt: Row[string] = null,
): Promise<void> {
  await update(merge, 'User', user, { disabledAt });
  const identity = merge.restored.ExternalIdentity?.find(({ id }) => id === user.id);
  if (identity) await update(merge, 'ExternalIdentity', identity, { removedAt });
}

/** Old groups would bring old roles back, and a provider rejects a refresh token that it has replaced. */
async function carryIdentity(merge: Merge, user: Row, theirs: Row): Promise<void> {
  const ours = merge.restored.ExternalIdentity?.find(({ id }) => id === user.id);
  if (!ours || !isNewer(merge, theirs.confirmedAt, ours.confirmedAt)) return;
  const { groupNames, confirmedAt, lostAt, lostReason } = theirs;
  await update(merge, 'ExternalIdentity', ours, {
    groupNames,
    confirmedAt,
    ...('lostAt' in ours && { lostAt, lostReason }),
    refreshTokenSealed: reencrypted(merge, 'ExternalIdentity', theirs, 'refreshTokenSealed'),
  });
}

async function carryUser(merge: Merge, user: Row, later: Row): Promise<void> {
  const identity = merge.replaced.ExternalIdentity?.find(({ id }) => id === user.id);
  if (identity) await carryIdentity(merge, user, identity);
  if (isNewer(merge, later.updatedAt, user.updatedAt)) {
    if (later.disabledAt && !user.disabledAt)
      merge.notes.push({ en: `${user.name} stays disabled.`, zh: `${user.name} 保持停用。` });
    if (later.disabledAt) await disable(merge, user, later.disabledAt, identity?.removedAt);
    await carryRoles(merge, user, later);
    await update(merge, 'User', user, { updatedAt: later.updatedAt });
  }
  await carryPassword(merge, user);
  await carrySecondFactor(merge, user);
}

/** Returns whether a user of the backup was deleted afterwards. */
export const wasDeleted = ({ replaced, isLater, ended }: Merge, id: unknown): boolean =>
  ended.has(id) || (isLater && replaced.User !== undefined && !replaced.User.some((user) => user.id === id));

export const isLocalAdministrator = ({ role, source = 'local' }: Row): boolean =>
  role === 'administrator' && source === 'local';

export async function carryUsers(merge: Merge): Promise<void> {
  const users = merge.restored.User ?? [];
  const administrators = users.filter(isLocalAdministrator);
  const later = byId(merge.replaced.User);
  for (const user of users) {
    const theirs = later.get(user.id);
    if (theirs) await carryUser(merge, user, theirs);
    else if (wasDeleted(merge, user.id)) {
      // Not deleted: undoing a deletion may be the reason for the restore.
      await disable(merge, user, storedNow());
      await update(merge, 'User', user, { updatedAt: storedNow() });
      merge.notes.push({
        en: `${user.name} was removed after the backup, and is now disabled.`,
        zh: `${user.name} 在备份之后已被移除，现已停用。`,
      });
    }
  }
  const [first] = administrators;
  if (!first || users.some(isLocalAdministrator)) return;
  // `deck reset-password` enables an account, but cannot give it a role.
  await update(merge, 'User', first, { role: 'administrator', disabledAt: storedNow() });
  merge.notes.push({
    en: `No local administrator would be left, so ${first.name} has that role again, but is disabled.`,
    zh: `为保留一个本地管理员，${first.name} 已恢复管理员角色，但处于停用状态。`,
  });
}

// Puts a restored database on hold. It works on the schema of every released version.
import type { Text } from '@/lib/core/text';
import { beginSqlite, type PlainSql } from '@/lib/platform/db/plain-sql';
import { MIGRATED } from '@/lib/platform/db/write-setting';
import { type HeldKind, HOLD_SETTING, holdKey, type RestoreHold } from '@/lib/platform/settings/restore-hold';
import type { Carried } from './carry-over';
import { nameOf, openRuns } from './carry-runs';
import { isLocalAdministrator } from './carry-users';
import { putSetting } from './merge';
import {
  byId,
  holdOf,
  isOpenRequest,
  type Row,
  readTables,
  type Tables,
  timeOf,
  unconfirmedChanges,
} from './tables';

export interface Held extends Omit<Carried, 'ended'> {
  /** How many working tokens and open requests wait. */
  tokens: number;
  requests: number;
  /** The names of the runs and requests that wait. */
  work: Text[];
  /** How many enabled users wait. */
  users: number;
  /** The name of the only user who can sign in. */
  administrator?: string;
  /** A local administrator, for whom `deck reset-password` opens a way in. */
  rescuer?: string;
}

/** Returns which of these administrators is not held. There is at least one. */
export type ChooseAdministrator = (names: string[]) => Promise<string>;

/** Returns the administrators who could sign in. */
function administratorsOf({ User = [], SignInProvider }: Tables): Row[] {
  const providers = byId(SignInProvider);
  return User.filter(
    ({ role, disabledAt, source = 'local' }) =>
      role === 'administrator' && !disabledAt && (source === 'local' || providers.get(source)?.enabled),
  );
}

async function chosenIn(tables: Tables, choose?: ChooseAdministrator): Promise<Row | undefined> {
  const byName = byId(administratorsOf(tables), 'username');
  return byName.size > 0 ? byName.get(await choose?.([...byName.keys()].map(String).sort())) : undefined;
}

/** Every background job that changes a cluster or deletes backups needs a kind here. */
function keysOf(tables: Tables, administrator: Row | undefined): string[] {
  const { User = [], ApiToken = [], ChangeRequest = [], BackupPolicy = [], Cluster = [] } = tables;
  const keys = (kind: HeldKind, rows: Row[]): string[] => rows.map((row) => holdKey(kind, String(row.id)));
  // Disabled users too, because a directory can enable them.
  const others = User.filter((user) => user !== administrator);
  const tokens = ApiToken.filter(({ revokedAt }) => !revokedAt);
  const drilled = BackupPolicy.filter(({ drillCron }) => drillCron);
  // The oldest versions lack the column.
  const deployed = Cluster.filter(({ deployedAt }) => deployedAt !== null);
  return [
    ...keys('user', others),
    ...keys('token', tokens),
    ...keys('request', ChangeRequest.filter(isOpenRequest)),
    ...keys('resume', openRuns(tables)),
    ...keys('drill', drilled),
    ...keys('retention', BackupPolicy),
    ...keys('clean-up', deployed),
    holdKey('deck-backups', 'all'),
  ];
}

function summaryOf(tables: Tables, administrator: Row | undefined): Omit<Held, keyof Carried> {
  const { User = [], ApiToken = [], ChangeRequest = [] } = tables;
  const isCurrent = ({ expiresAt }: Row): boolean => timeOf(expiresAt) > Date.now();
  const active = User.filter(({ disabledAt }) => !disabledAt);
  const rescuer = [...(administrator ? [administrator] : []), ...active, ...User].find(isLocalAdministrator);
  const requests = ChangeRequest.filter((request) => isOpenRequest(request) && isCurrent(request));
  return {
    tokens: ApiToken.filter((token) => !token.revokedAt && isCurrent(token)).length,
    requests: requests.length,
    work: [...openRuns(tables), ...requests].map((row) => nameOf(tables, row)),
    users: active.filter((user) => user !== administrator).length,
    ...(administrator && { administrator: String(administrator.username) }),
    ...(rescuer && { rescuer: String(rescuer.username) }),
  };
}

/** Names the waivers that come back without a whole comparison, which would have ended the revoked ones. */
function waiverNotes({ CheckWaiver = [], Cluster }: Tables): Text[] {
  const clusters = byId(Cluster);
  return CheckWaiver.map(({ clusterId, check, version }) => {
    const name = clusters.get(clusterId)?.name;
    return {
      en: `The backup waives the check “${check}” for ${name} on DolphinDB ${version}. If that waiver was revoked since, revoke it again.`,
      zh: `备份中包含 ${name} 在 DolphinDB ${version} 上对“${check}”检查的豁免。如果此后曾撤销该豁免，请再次撤销。`,
    };
  });
}

async function hold(
  sql: PlainSql,
  backupAt: string,
  result: Carried,
  choose?: ChooseAdministrator,
): Promise<Held> {
  const { comparison, ended } = result;
  const tables = await readTables(sql);
  const administrator = await chosenIn(tables, choose);
  const carried = [...result.carried, ...(comparison === 'compared' ? [] : waiverNotes(tables))];
  const all = [...unconfirmedChanges(holdOf(tables)), ...result.changes];
  const changes = [...new Map(all.map((change) => [change.id, change])).values()];
  const record: RestoreHold = {
    restoredAt: new Date().toISOString(),
    backupAt,
    held: [...changes.map(({ id }) => holdKey('setting', id)), ...keysOf(tables, administrator)],
    holdsRuns: true,
    comparison,
    carried,
    changes,
    ended: [...new Set([...ended, ...(holdOf(tables)?.ended ?? [])])],
  };
  await putSetting(sql, HOLD_SETTING, record);
  await sql.run(
    "UPDATE AuditEntry SET details = json_patch(coalesce(details, '{}'), ?) WHERE id = (SELECT max(id) FROM AuditEntry WHERE action = 'deck.restore')",
    [JSON.stringify({ backup: backupAt, carriedOver: carried })],
  );
  // Unfinished sign-ins and unlocks may have been ended after the backup.
  await sql.run('DELETE FROM Verification');
  // What was carried over may come from an older version.
  await sql.run('DELETE FROM Setting WHERE key = ?', [MIGRATED]);
  if (tables.ChangePolicy) await sql.run('UPDATE ChangePolicy SET unlockedUntil = NULL');
  return { comparison, carried, changes, ...summaryOf(tables, administrator) };
}

/**
 * Holds what must wait for an administrator, and completes the restore's audit entry. Without `choose`, every user is
 * held. A second call replaces the first.
 */
export async function placeHold(
  database: string,
  backupAt: string,
  carried: Carried,
  choose?: ChooseAdministrator,
): Promise<Held> {
  const sql = beginSqlite(database);
  try {
    const held = await hold(sql, backupAt, carried, choose);
    await sql.commit();
    await sql.all('PRAGMA journal_mode=DELETE');
    return held;
  } finally {
    await sql.close();
  }
}

// Takes into a restored database what had been cancelled or tightened in the one that it replaces.

import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Text } from '@/lib/core/text';
import { storedNow } from '@/lib/platform/db/offline';
import { beginSqlite, type PlainSql } from '@/lib/platform/db/plain-sql';
import { unpackBackup } from '@/lib/platform/db/unpack-backup';
import type { RestoreHold } from '@/lib/platform/settings/restore-hold';
import { carryDisabledAccounts } from './carry-accounts';
import { carryAudit } from './carry-audit';
import { carryControls } from './carry-controls';
import { carryMessages } from './carry-messages';
import { carryRuns } from './carry-runs';
import { carrySettings } from './carry-settings';
import { carryUsers, wasDeleted } from './carry-users';
import { type Keys, type Merge, update } from './merge';
import {
  byId,
  holdOf,
  isOpenRequest,
  parsed,
  type Replaced,
  type Row,
  readReplaced,
  readTables,
  type Tables,
  timeOf,
  unconfirmedChanges,
} from './tables';

export type Carried = Required<Pick<RestoreHold, 'comparison' | 'carried' | 'changes' | 'ended'>>;

export const nothingCarried = (comparison: Carried['comparison']): Carried => ({
  comparison,
  carried: [],
  changes: [],
  ended: [],
});

async function carryTokens(merge: Merge): Promise<void> {
  const later = byId(merge.replaced.ApiToken);
  const users = byId(merge.restored.User);
  for (const token of merge.restored.ApiToken ?? []) {
    const hasEnded = merge.ended.has(token.id) || wasDeleted(merge, token.ownerId);
    const revokedAt = later.get(token.id)?.revokedAt ?? (hasEnded ? storedNow() : null);
    if (token.revokedAt || !revokedAt) continue;
    await update(merge, 'ApiToken', token, { revokedAt });
    const owner = users.get(token.ownerId)?.name;
    merge.notes.push({
      en: `The API token ${token.name} of ${owner} stays revoked.`,
      zh: `${owner} 的 API 令牌 ${token.name} 保持已吊销状态。`,
    });
  }
}

async function carryRequests(merge: Merge): Promise<void> {
  const later = byId(merge.replaced.ChangeRequest);
  const clusters = byId(merge.restored.Cluster);
  for (const request of merge.restored.ChangeRequest?.filter(isOpenRequest) ?? []) {
    const gone: Row | undefined = merge.ended.has(request.id)
      ? { state: 'void', endedAt: storedNow() }
      : undefined;
    const theirs = later.get(request.id) ?? gone;
    if (!theirs || isOpenRequest(theirs)) continue;
    // Without its run, which is not in the backup.
    const { state, endedAt, closedBy, comment, error, approver } = theirs;
    await update(merge, 'ChangeRequest', request, { state, endedAt, closedBy, comment, error, approver });
    await merge.sql.run('UPDATE ChangeRequest SET payloadSealed = NULL WHERE id = ?', [request.id]);
    const title = parsed<Text>(request.title);
    const cluster = clusters.get(request.clusterId)?.name;
    merge.notes.push({
      en: `The request “${title.en}” on ${cluster} stays closed.`,
      zh: `${cluster} 的申请“${title.zh}”保持已关闭状态。`,
    });
  }
}

/** Returns what has ended but is not in this backup, for a later restore of a newer one. */
function endedElsewhere({ restored, replaced, ended }: Merge): string[] {
  const { ApiToken = [], ChangeRequest = [], User = [], Run = [] } = replaced;
  const cancelled = [
    ...ApiToken.filter(({ revokedAt }) => revokedAt),
    ...ChangeRequest.filter((request) => !isOpenRequest(request)),
  ].filter(({ expiresAt }) => timeOf(expiresAt) > Date.now());
  const disabled = User.filter(({ disabledAt }) => disabledAt);
  const runs = Run.filter(({ cancelRequestedAt }) => cancelRequestedAt);
  const present = byId(
    [restored.ApiToken, restored.ChangeRequest, restored.User, restored.Run].flatMap((rows) => rows ?? []),
  );
  const ids = new Set([...ended, ...[...cancelled, ...disabled, ...runs].map(({ id }) => id)]);
  return [...ids].filter((id) => !present.has(id)).map(String);
}

/** A new installation, set up before someone restored into it, knows nothing about the backup's users. */
const isSameDeck = (restored: Tables, { tables, isLater }: Replaced): boolean =>
  isLater ||
  (['User', 'Cluster', 'Host', 'ApiToken'] as const).some((name) => {
    const theirs = byId(tables[name]);
    return restored[name]?.some(({ id }) => theirs.has(id));
  });

export interface Source {
  /** The SQLite file of the replaced database. It is only read. */
  file: string;
  keys: Keys;
  /** When the backup was taken, as ISO 8601. */
  backupAt: string;
}

async function mergeInto(sql: PlainSql, { file, keys, backupAt }: Source): Promise<Carried> {
  const [lastEntry] = await sql.all<Row>(
    "SELECT id, at FROM AuditEntry WHERE action <> 'deck.restore' ORDER BY id DESC LIMIT 1",
  );
  const replaced = readReplaced(file, lastEntry, backupAt);
  if (!replaced) return nothingCarried('unreadable');
  const restored = await readTables(sql);
  if (!isSameDeck(restored, replaced))
    return nothingCarried(replaced.isPartial ? 'unreadable' : 'other-deck');
  const earlier = holdOf(replaced.tables);
  const merge: Merge = {
    sql,
    restored,
    replaced: replaced.tables,
    isLater: replaced.isLater,
    keys,
    backupAt: timeOf(backupAt),
    ended: new Set([...replaced.deletedUsers, ...(earlier?.ended ?? [])]),
    notes: [],
    changes: unconfirmedChanges(earlier),
  };
  await carryUsers(merge);
  await carryTokens(merge);
  await carryDisabledAccounts(merge);
  await carryRequests(merge);
  await carryRuns(merge);
  await carryControls(merge);
  await carrySettings(merge);
  await carryMessages(merge, file);
  const hasWholeLog = await carryAudit(merge, file);
  // An unconfirmed restore may itself lack what happened after its backup.
  const isWhole =
    replaced.isLater &&
    !replaced.isPartial &&
    hasWholeLog &&
    (!earlier?.held.length || earlier.comparison === 'compared');
  return {
    comparison: isWhole ? 'compared' : 'partial',
    carried: merge.notes,
    changes: merge.changes,
    ended: endedElsewhere(merge),
  };
}

/** Returns whether `carryOver` failed because the backup's version has no place for something, such as a second factor. */
export const needsMigration = (error: unknown): boolean =>
  error instanceof Error && /no such (table|column)|has no column named/.test(error.message);

/** Changes the restored SQLite file, all or nothing. Returns what it did. */
export async function carryOver(database: string, source: Source): Promise<Carried> {
  const sql = beginSqlite(database);
  try {
    const result = await mergeInto(sql, source);
    await sql.commit();
    return result;
  } finally {
    await sql.close();
  }
}

/** As `carryOver`, where `source.file` is a backup of the replaced database. It is unpacked beside `database`. */
export async function carryFromBackup(database: string, source: Source): Promise<Carried> {
  const directory = mkdtempSync(path.join(path.dirname(database), 'replaced-'));
  try {
    await unpackBackup(source.file, directory);
    return await carryOver(database, { ...source, file: path.join(directory, 'deck.db') });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

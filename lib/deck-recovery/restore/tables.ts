// Reads Deck's tables from SQLite files of any released version.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import Database from 'libsql';
import type { PlainSql } from '@/lib/platform/db/plain-sql';
import {
  HOLD_SETTING,
  holdKey,
  type RestoreHold,
  type SettingChange,
} from '@/lib/platform/settings/restore-hold';

/** A row as SQLite stores it. Columns that its version lacks are undefined. */
export type Row = Record<string, string | number | null | undefined>;

const columns = {
  User: '*',
  Account: '*',
  ClusterGrant: '*',
  ExternalIdentity: '*',
  TwoFactor: '*',
  RecoveryCode: '*',
  SignInProvider: '*',
  ApiToken: '*',
  ChangePolicy: '*',
  ChangeRequest: 'id, clusterId, title, state, expiresAt, endedAt, closedBy, comment, error, approver',
  Run: `id, clusterId, status, attempt, endedAt, cancelRequestedAt, cancelRequestedBy,
    CASE WHEN status <> 'succeeded' THEN CASE WHEN json_valid(CAST(plan AS TEXT))
      THEN json_extract(CAST(plan AS TEXT), '$.title') END END AS title`,
  BackupPolicy: '*',
  RestorePoint: '*',
  AlertSilence: '*',
  SyslogReceiver: '*',
  Cluster: '*',
  Host: '*',
  Credential: '*',
  NodeCertificate: '*',
  LaunchDecision: '*',
  AlertRule: '*',
  ClusterThreshold: '*',
  LogPattern: '*',
  AlertChannel: '*',
  AcceptedRisk: '*',
  CheckWaiver: '*',
  ReportSchedule: '*',
  OffsiteTarget: '*',
  Setting: 'key, CAST(value AS TEXT) AS value, updatedAt',
};
export type TableName = keyof typeof columns;

/** A table is absent if its version lacks it, or if it cannot be read. That says nothing about its rows. */
export type Tables = Partial<Record<TableName, Row[]>>;

const names = Object.keys(columns) as TableName[];
const selectFrom = (name: TableName): string => `SELECT ${columns[name]} FROM "${name}"`;
const TABLE_NAMES = "SELECT name FROM sqlite_master WHERE type = 'table'";

export async function readTables(sql: PlainSql): Promise<Tables> {
  const present = (await sql.all<Row>(TABLE_NAMES)).map(({ name }) => name);
  const tables: Tables = {};
  for (const name of names) if (present.includes(name)) tables[name] = await sql.all<Row>(selectFrom(name));
  return tables;
}

export interface Replaced {
  tables: Tables;
  /** Some tables are damaged. */
  isPartial: boolean;
  /** It continues from the backup's last audit entry, so everything in it is at least as new as the backup. */
  isLater: boolean;
  /** Ids of the users whose deletion is in its audit log, and was not undone by a restore. */
  deletedUsers: unknown[];
}

/** A journal must be rolled back before reading. Otherwise the files stay as they are. */
function openUnchanged(file: string): Database.Database {
  if (existsSync(`${file}-journal`)) return new Database(file);
  return new Database(`${pathToFileURL(file)}?${existsSync(`${file}-wal`) ? 'mode=ro' : 'immutable=1'}`);
}

/** Reads a file that may be damaged. */
export interface Reader {
  /** Returns undefined if the query fails. */
  rows(text: string, values?: unknown[]): Row[] | undefined;
  hasFailed(): boolean;
  close(): void;
}

export function openReader(file: string): Reader {
  let database: Database.Database | undefined;
  let hasFailed = false;
  return {
    rows: (text, values = []) => {
      try {
        database ??= openUnchanged(file);
        return database.prepare(text).all(values) as Row[];
      } catch {
        hasFailed = true;
        return undefined;
      }
    },
    hasFailed: () => hasFailed,
    close: () => void database?.close(),
  };
}

/** A restore of an older backup keeps the audit entry, but not the data that went with it. */
function continuesFrom({ rows }: Reader, { id, at }: Row, backupAt: string): boolean {
  if (!rows('SELECT 1 FROM AuditEntry WHERE id = ? AND at = ?', [id, at])?.length) return false;
  const restores = rows(
    `SELECT at, json_extract(details, '$.backup') AS backup FROM AuditEntry
      WHERE action = 'deck.restore' AND id > ? ORDER BY id DESC`,
    [id],
  );
  let origin = Number.POSITIVE_INFINITY;
  // A restore that was itself undone by a later one does not count.
  for (const restore of restores ?? [])
    if (restore.backup && timeOf(restore.at) <= origin) origin = timeOf(restore.backup);
  return origin >= Math.min(timeOf(at), timeOf(backupAt));
}

/** Reads as much as possible of the database that a restore replaces. Returns undefined if it is no database at all. */
export function readReplaced(
  file: string,
  lastEntry: Row | undefined,
  backupAt: string,
): Replaced | undefined {
  const reader = openReader(file);
  const { rows } = reader;
  try {
    const present = rows(TABLE_NAMES)?.map(({ name }) => name);
    if (!present?.includes('User')) return undefined;
    const tables: Tables = {};
    for (const name of names) if (present.includes(name)) tables[name] = rows(selectFrom(name));
    const isLater = lastEntry !== undefined && continuesFrom(reader, lastEntry, backupAt);
    const deletions = rows("SELECT objectId FROM AuditEntry WHERE action = 'user.delete' AND outcome = 'ok'");
    const users = byId(tables.User);
    return {
      tables,
      isPartial: reader.hasFailed(),
      isLater,
      deletedUsers: deletions?.map(({ objectId }) => objectId).filter((id) => !users.has(id)) ?? [],
    };
  } finally {
    reader.close();
  }
}

export const byId = (rows: Row[] | undefined, column = 'id'): Map<unknown, Row> =>
  new Map(rows?.map((row) => [row[column], row]));

/** Returns a stored time in ms since 1970, or 0 for none. */
export const timeOf = (value: Row[string]): number => (value ? new Date(value).getTime() : 0);

export const parsed = <T>(value: Row[string]): T => JSON.parse(String(value));

export function settingOf<T>(tables: Tables, key: string): T | undefined {
  const row = tables.Setting?.find((each) => each.key === key);
  return row && parsed<T>(row.value);
}

export const holdOf = (tables: Tables): RestoreHold | undefined => settingOf(tables, HOLD_SETTING);

export const unconfirmedChanges = (hold: RestoreHold | undefined): SettingChange[] =>
  hold?.changes?.filter(({ id }) => hold.held.includes(holdKey('setting', id))) ?? [];

export const isOpenRequest = ({ state }: Row): boolean => state === 'pending' || state === 'scheduled';

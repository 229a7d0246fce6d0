import type { Text } from '@/lib/core/text';
import { storedNow } from '@/lib/platform/db/offline';
import type { PlainSql } from '@/lib/platform/db/plain-sql';
import { reencrypt } from '@/lib/platform/secrets/reencrypt';
import type { SettingChange } from '@/lib/platform/settings/restore-hold';
import { type Replaced, type Row, type TableName, type Tables, timeOf } from './tables';

/** The encryption keys of the two databases, where they are known. */
export interface Keys {
  replaced: Buffer | undefined;
  restored: Buffer | undefined;
}

/** Writes what the replaced database knows into the restored one. */
export interface Merge extends Pick<Replaced, 'isLater'> {
  sql: PlainSql;
  restored: Tables;
  replaced: Tables;
  keys: Keys;
  /** When the backup was taken, in ms since 1970. */
  backupAt: number;
  /** Users that were deleted, and what earlier restores knew to have ended. */
  ended: Set<unknown>;
  /** Receives one sentence for each change. */
  notes: Text[];
  /** Receives what an administrator must confirm. */
  changes: SettingChange[];
}

/** The replaced database may be a stale copy, or the result of restoring an older backup. Then only times can tell. */
export const isNewer = ({ isLater }: Merge, theirs: Row[string], ours: Row[string]): boolean =>
  isLater || timeOf(theirs) > timeOf(ours);

/** Changes a row of the restored database, and `row` with it. Skips values that the replaced version lacks. */
export async function update(
  { sql }: Merge,
  table: TableName,
  row: Row,
  values: Row,
  key = ['id'],
): Promise<void> {
  const known = Object.entries(values).filter(([, value]) => value !== undefined);
  if (known.length === 0) return;
  const assignments = known.map(([name]) => `"${name}" = ?`);
  const where = key.map((name) => `"${name}" = ?`).join(' AND ');
  await sql.run(`UPDATE "${table}" SET ${assignments} WHERE ${where}`, [
    ...known.map(([, value]) => value),
    ...key.map((name) => row[name]),
  ]);
  Object.assign(row, Object.fromEntries(known));
}

export async function insert(sql: PlainSql, table: TableName | 'AuditEntry', row: Row): Promise<void> {
  const names = Object.keys(row).map((name) => `"${name}"`);
  await sql.run(
    `INSERT OR REPLACE INTO "${table}" (${names}) VALUES (${names.map(() => '?')})`,
    Object.values(row),
  );
}

export const putSetting = (
  sql: PlainSql,
  key: string,
  value: unknown,
  updatedAt: Row[string] = storedNow(),
) => insert(sql, 'Setting', { key, value: JSON.stringify(value), updatedAt });

/** Returns an encrypted column of the replaced database under the restored key, or undefined if a key is missing. */
export function reencrypted({ keys }: Merge, table: TableName, row: Row, column: string): string | undefined {
  const text = row[column];
  if (typeof text !== 'string' || !keys.replaced || !keys.restored) return undefined;
  const result = reencrypt({ table, column, row, text }, keys.replaced, keys.restored);
  return result.unreadable > 0 ? undefined : result.text;
}

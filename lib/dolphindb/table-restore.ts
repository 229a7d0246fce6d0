import { pathOf } from './dfs-path';
import { literal } from './server-jobs';
import type { DdbSession } from './session';
import type { TableName } from './tables';
import type { DdbValue } from './value';
import { dictionary, records, scalar, texts } from './values';

const LONG = { timeoutMs: 10 * 60_000 };
const ALL_ROWS = { page: { limit: 10_000_000 } };

/** A table in a backup directory on the node that runs the call. */
export interface SavedTable extends TableName {
  dir: string;
}

/** Returns the call that makes a table equal to its backup. It creates the table and the database if they are missing. */
export const restoreTableCall = ({ dir, database, name }: SavedTable, to: TableName): string =>
  `restoreTable(${literal(dir)}, ${literal(database)}, ${literal(name)}, ${literal(to.database)}, ${literal(to.name)})`;

/** Returns the call that overwrites one partition of an existing table. Older servers delete other partitions unless `snapshot` is passed as false. */
export function restorePartitionCall(from: SavedTable, partition: string, to: TableName): string {
  const pattern = literal(`${pathOf(from.database)}${partition}`);
  return `restore(${literal(from.dir)}, ${literal(from.database)}, ${literal(from.name)}, ${pattern}, true, loadTable(${literal(to.database)}, ${literal(to.name)}), true, false)`;
}

/** Returns the call that backs up some partitions of a table. With an empty list it backs up the whole table. */
export function savePartitionsCall({ dir, database, name }: SavedTable, partitions: string[]): string {
  return partitions.length === 0
    ? `backup(${literal(dir)}, ${literal(database)}, true, true, false, ${literal(name)})`
    : `backup(${literal(dir)}, ${literal(database)}, true, true, false, ${literal(name)}, ${literal(partitions)})`;
}

/** Returns how many partitions the node's running restore has written. */
export async function restoredSoFar(session: DdbSession): Promise<number> {
  const script =
    'select top 1 completedPartitions from getBackupStatus() where type like "RESTORE%" and not completed';
  const [row] = records(await session.run(script, { urgent: true }));
  return Number(row?.completedPartitions ?? 0);
}

export interface Tablet {
  /** Such as `/20170807/0_50`; empty for a dimension table. */
  partition: string;
  version: number;
  rows: number;
}

/** Returns the replicas of a table's partitions on this data node. `levels` is the number of partition columns. */
export async function tabletsOf(session: DdbSession, table: TableName, levels: number): Promise<Tablet[]> {
  const path = pathOf(table.database);
  const script = `select dfsPath, version, rowNum from getTabletsMeta(${literal(`${path}/%`)}, ${literal(table.name)}, false, -1)`;
  return records(await session.run(script, { ...LONG, ...ALL_ROWS })).flatMap(
    ({ dfsPath, version, rowNum }) => {
      const parts = String(dfsPath).replace(/^\/+/, '/').slice(path.length).split('/').slice(0, -1);
      // A longer path belongs to a database whose name starts with this one's.
      if (parts.length !== Math.max(levels, 1) + 1) return [];
      return [
        { partition: levels > 0 ? parts.join('/') : '', version: Number(version), rows: Number(rowNum) },
      ];
    },
  );
}

export async function tableExists(session: DdbSession, { database, name }: TableName): Promise<boolean> {
  return Boolean(scalar(await session.call('existsTable', [database, name])));
}

/** Returns the storage engine of a database and the partition type of each level. */
export async function databaseScheme(
  session: DdbSession,
  path: string,
): Promise<{ engine: string; levels: string[] }> {
  const { engineType, partitionTypeName } = dictionary(
    await session.run(`schema(database(${literal(path)}))`),
  );
  const levels =
    typeof partitionTypeName === 'string' ? [partitionTypeName] : texts(partitionTypeName as DdbValue);
  return { engine: String(engineType || 'OLAP'), levels };
}

/** Renames tables in one request, so that the server finishes even if Deck stops in between. */
export async function renameTables(
  session: DdbSession,
  database: string,
  renames: [from: string, to: string][],
): Promise<void> {
  const lines = renames.map(
    ([from, to]) => `renameTable(database(${literal(database)}), ${literal(from)}, ${literal(to)})`,
  );
  await session.run(lines.join('\n'), LONG);
}

/** Does nothing if the table is missing. */
export async function dropTable(session: DdbSession, table: TableName): Promise<void> {
  if (await tableExists(session, table))
    await session.run(`dropTable(database(${literal(table.database)}), ${literal(table.name)})`, LONG);
}

/** Does nothing if the database is missing. */
export async function dropDatabase(session: DdbSession, path: string): Promise<void> {
  if (scalar(await session.call('existsDatabase', [path]))) await session.call('dropDatabase', [path], LONG);
}

/** Adds the users, permissions and function views that the cluster lacks, from a file on the leader's host. Newer servers then sign the caller out. */
export async function addSettings(session: DdbSession, file: string): Promise<void> {
  await session.call('restoreSettings', [file, false], LONG);
}

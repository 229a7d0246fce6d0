// What a server's move left in the cluster, so that repeating it notices the cluster's own writes.
import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import { tableState, wholeOf } from './table-state';

interface Moved {
  /** Absent if it could not be read. */
  version?: string | undefined;
}

const nameOf = ({ database, name }: TableName): string => `moved ${database}/${name}`;

async function read(clusterId: string, table: TableName): Promise<Moved> {
  try {
    return { version: wholeOf(await tableState(clusterId, table, 0)).version };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return {};
  }
}

/** Notes a table's version if this run is a move's restore. A resumed run keeps the first note. */
export async function noteMovedTable({ clusterId, runId }: ActionContext, table: TableName): Promise<void> {
  if ((await db().serverMove.count({ where: { restoreRunId: runId } })) === 0) return;
  if (!(await observation(runId, nameOf(table))))
    await saveObservation(runId, nameOf(table), await read(clusterId, table));
}

/** Returns the tables that a move restored, and that are not known to be unchanged since. */
export async function writtenSinceMove(clusterId: string, tables: TableName[]): Promise<TableName[]> {
  const written: TableName[] = [];
  for (const table of tables) {
    const notes = await db().runObservation.findMany({
      where: { name: nameOf(table), run: { clusterId } },
      orderBy: { runId: 'asc' },
    });
    if (notes.length === 0) continue;
    const { version } = await read(clusterId, table);
    if (version === undefined || !notes.some(({ value }) => (value as Moved).version === version))
      written.push(table);
  }
  return written;
}

import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import { appendRows, createByText } from '@/lib/protocols/dolphindb/scratch-tables';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import { partitionsIn } from '@/lib/table-backups/restore/select';
import type { Checklist } from './checklist';
import { backUp, restore, type ScratchPoint } from './procedure';

/** As patterns, `a%` and `a?` would also match `ab`. */
const WILDCARDS = ['a?', 'a%', 'ab'];
/** Cut at the slash, these would be one partition. */
const SLASHES = ['BTC/USDT', 'BTC/EUR'];

async function fill(list: Checklist, name: string, values: string[]): Promise<TableName> {
  const table = { database: list.database(name), name: 'main' };
  await list.arrange(async (session) => {
    await createByText(session, table, values);
    await appendRows(
      session,
      table,
      values.map((part, at) => ({ id: at + 1, part, qty: at + 1 })),
    );
  });
  return table;
}

/** Restores the partition of `value`, which must leave a newer row of `neighbour` in place. */
async function checkPartition(
  list: Checklist,
  table: TableName,
  point: ScratchPoint,
  value: string,
  neighbour: string,
) {
  const names = [`/${value}`, `/${encodeURIComponent(value)}`];
  const partitions = partitionsIn(point.manifest.databases)
    .map(({ path }) => path)
    .filter((path) => names.includes(path));
  if (partitions.length === 0) return;
  await list.arrange((session) => appendRows(session, table, [{ id: 20, part: neighbour, qty: 20 }]));
  let expected = await list.rows(table);
  await list.arrange((session) => appendRows(session, table, [{ id: 21, part: value, qty: 21 }]));
  const before = await list.rows(table);
  try {
    await restore(list.place, point, { database: table.database, table: table.name, partitions });
  } catch (error) {
    // The review may reject a partition that it cannot name exactly, as long as nothing changes.
    if (!isAppError(error) || error.code !== 'RESTORE-PARTITIONS') throw error;
    expected = before;
  }
  await list.expectRows(table, expected);
}

/** Rehearses a table whose partition values have characters that paths and patterns treat specially. */
export async function checkOddValues(list: Checklist): Promise<void> {
  // A server that rejects a slash has no such tables, but may have the others.
  const table = await fill(list, 'odd', [...WILDCARDS, ...SLASHES]).catch((error: unknown) => {
    if (isAppError(error)) throw error;
    return fill(list, 'wildcards', WILDCARDS);
  });
  const { database, name } = table;
  const saved = await list.rows(table);
  const point = await backUp(list.place, database);
  await checkPartition(list, table, point, 'a?', 'ab');
  await checkPartition(list, table, point, 'BTC/USDT', 'BTC/EUR');
  const newDatabase = list.database('odd_copy');
  await restore(list.place, point, { database, newDatabase });
  await list.expectRows({ database: newDatabase, name }, saved);
}

import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import { REPLACED_TABLE } from '@/lib/core/names/restore-names';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import {
  addNote,
  appendRows,
  createByDay,
  DAYS,
  type Engine,
  readRows,
  type ScratchRow,
  updateQty,
} from '@/lib/protocols/dolphindb/scratch-tables';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import { readWorkState } from '@/lib/table-backups/backup/work-state';
import { partitionsIn } from '@/lib/table-backups/restore/select';
import type { Checklist } from './checklist';
import { chunksUnseen, isObstacle, isUnread, schemeAccepted, valuesDiffer } from './errors';
import { backUp, backupRoot, restore, type ScratchPoint } from './procedure';

const [FIRST_DAY, SECOND_DAY] = DAYS;
const BUCKETS = 2;

const row = (id: number, part: string, qty = id * 10): ScratchRow => ({ id, part, qty });

/** Two backups of a database with the tables `main` and `other`, and the rows that each must restore. */
interface Backups {
  main: TableName;
  other: TableName;
  /** Of `main` alone. */
  first: ScratchPoint;
  firstRows: string[];
  /** Of both tables, after an update and a new row. */
  second: ScratchPoint;
  secondRows: string[];
  otherRows: string[];
}

/** Every backup starts right after a write, while rows may still be in the cache engine. */
async function takeBackups(list: Checklist, engine: Engine): Promise<Backups> {
  const database = list.database('live');
  const main = { database, name: 'main' };
  const other = { database, name: 'other' };
  const [firstRows, otherRows] = await list.arrange(async (session) => {
    await createByDay(session, database, { engine, buckets: BUCKETS, tables: [main.name, other.name] });
    await appendRows(session, other, [row(101, FIRST_DAY), row(102, SECOND_DAY)]);
    await appendRows(session, main, [
      row(1, FIRST_DAY),
      row(2, FIRST_DAY),
      row(3, SECOND_DAY),
      row(5, SECOND_DAY),
    ]);
    // Engines with keys store this row twice until they merge their files.
    await appendRows(session, main, [row(3, SECOND_DAY, 33)]);
    const rows = await readRows(session, main);
    if (rows.length < 4) throw valuesDiffer(`${database}/main`, ['4 rows or more'], rows);
    return [rows, await readRows(session, other)];
  });
  const first = await backUp(list.place, database, { tables: [main.name] });
  // The update and the new row are in different partitions.
  const secondRows = await list.arrange(async (session) => {
    await updateQty(session, main, 1, 11);
    await appendRows(session, main, [row(7, SECOND_DAY)]);
    return readRows(session, main);
  });
  const second = await backUp(list.place, database, { base: first });
  return { main, other, first, firstRows, second, secondRows, otherRows };
}

/** One partition gets a value in the new column. The others only gain the column. */
async function checkAddedColumn(list: Checklist, { main, second }: Backups): Promise<void> {
  const { database, name: table } = main;
  const rows = await list.arrange(async (session) => {
    await addNote(session, main);
    await appendRows(session, main, [{ ...row(11, SECOND_DAY), note: 'added' }]);
    return readRows(session, main);
  });
  const point = await backUp(list.place, database, { base: second });
  await list.beside('added-column', async () => {
    const newDatabase = list.database('wider');
    await restore(list.place, point, { database, table, newDatabase });
    await list.expectRows({ ...main, database: newDatabase }, rows);
  });
}

/** Returns the table in which a restore kept the replaced rows. */
async function keptTable(list: Checklist, { database, name }: TableName): Promise<TableName> {
  const tables = (await list.ask((session) => databaseTree(session))).find(
    ({ path }) => path === database,
  )?.tables;
  return { database, name: tables?.find((each) => REPLACED_TABLE.test(each)) ?? `${name}_before` };
}

async function checkPartition(list: Checklist, { main }: Backups, point: ScratchPoint, saved: string[]) {
  const { database, name: table } = main;
  // With two buckets, a day has two partitions. Only the rows of the second day must survive.
  await list.ask((session) => appendRows(session, main, [row(21, FIRST_DAY), row(22, FIRST_DAY)]));
  const before = await list.rows(main);
  await list.ask((session) => appendRows(session, main, [row(23, SECOND_DAY)]));
  const later = (await list.rows(main)).filter((each) => !before.includes(each));
  const day = FIRST_DAY.replaceAll('.', '');
  const partitions = partitionsIn(point.manifest.databases)
    .map(({ path }) => path)
    .filter((path) => path.replaceAll('.', '').includes(day));
  await restore(list.place, point, { database, table, partitions });
  await list.expectRows(main, [...saved, ...later].sort());
}

/** Either Deck's review or the server must reject the restore. */
async function checkScheme(list: Checklist, { main, first }: Backups, engine: Engine): Promise<void> {
  const newDatabase = list.database('rehashed');
  await list.arrange((session) =>
    createByDay(session, newDatabase, { engine, buckets: BUCKETS + 1, tables: ['other'] }),
  );
  try {
    await restore(list.place, first, { database: main.database, newDatabase });
  } catch (error) {
    if (isAppError(error) && !isObstacle(error) && !isUnread(error)) return;
    throw error;
  }
  throw schemeAccepted();
}

/** Two checks hold for all engines, so the first engine that gets far enough runs them. */
interface Shared {
  onBackedUp(): Promise<void>;
  claimScheme(): boolean;
}

/** Rehearses every kind of restore for one storage engine. */
export async function checkEngine(list: Checklist, engine: Engine, shared: Shared): Promise<void> {
  const backups = (await list.check('backup', () => takeBackups(list, engine)))?.value;
  if (!backups) return;
  await shared.onBackedUp();
  const { main, other, first, second } = backups;
  const { database, name: table } = main;
  const otherIsIntact = () => list.check('other-tables', () => list.expectRows(other, backups.otherRows));
  await list.check('added-column', () => checkAddedColumn(list, backups));
  const swapped = await list.check('swap', async () => {
    const replaced = await list.rows(main);
    await restore(list.place, first, { database, table });
    await list.expectRows(main, backups.firstRows);
    await list.expectRows(await keptTable(list, main), replaced);
  });
  const isIntact = await otherIsIntact();
  await list.beside('values', async () => {
    const newDatabase = list.database('copy');
    await restore(list.place, second, { database, newDatabase });
    await list.expectRows({ ...main, database: newDatabase }, backups.secondRows);
    await list.expectRows({ ...other, database: newDatabase }, backups.otherRows);
  });
  // The remaining checks concern restores that these two failures have already disabled.
  if (!swapped || !isIntact) return;
  if (shared.claimScheme()) await list.beside('scheme', () => checkScheme(list, backups, engine));
  const third = await list.check('second-backup', async () => {
    await list.ask((session) => appendRows(session, main, [row(9, SECOND_DAY)]));
    const rows = await list.rows(main);
    const point = await backUp(list.place, database, { tables: [table], base: second });
    await requireSeenChunks(list, main, point);
    await list.beside('second-backup', async () => {
      const newDatabase = list.database('again');
      await restore(list.place, point, { database, newDatabase });
      await list.expectRows({ ...main, database: newDatabase }, rows);
    });
    return { point, rows };
  });
  if (!third || list.hasFailed('second-backup')) return;
  await list.check('partitions', () => checkPartition(list, backups, third.value.point, third.value.rows));
  await otherIsIntact();
}

/** A backup that finds no chunks of a renamed table still succeeds, but nothing has checked that it is complete. */
async function requireSeenChunks(list: Checklist, { database, name }: TableName, point: ScratchPoint) {
  const { ctx, node, dir } = list.place;
  const state = await readWorkState(ctx, {
    root: backupRoot(dir, database),
    pointId: point.id,
    node,
    database,
  });
  // The row counts have shown it instead.
  if (state.final?.counted?.every((each) => each && each.untold.seen !== 'no rows')) return;
  const seen = state.final?.chunks.map(({ chunkId }) => chunkId) ?? [];
  const saved = partitionsIn(point.manifest.databases).map(({ chunkId }) => chunkId);
  if (saved.some((id) => !seen.includes(id))) throw chunksUnseen(`${database}/${name}`);
}

// What a user, a failing disk and the calendar do. Each step acts on Deck or the cluster, and then on the model.
import { expect } from 'vitest';
import { isAppError } from '@/lib/core/errors/errors';
import type { Operation } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { deletePoint } from '@/lib/table-backups/backup/delete';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { offsiteCopy } from '@/lib/table-backups/offsite/copy';
import { offsiteFetch } from '@/lib/table-backups/offsite/fetch';
import { scrubDueCopies } from '@/lib/table-backups/policies/offsite-scrub';
import { pointRows } from '@/lib/table-backups/policies/point-rows';
import { scrubRestorePoints } from '@/lib/table-backups/policies/scrub';
import { restoreDrill } from '@/lib/table-backups/restore/drill';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { anna, ended } from '@/lib/testing/runs/plans';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, logOf } from '@/lib/testing/world';
import { type Model, PARTITIONS, sorted, split, TABLES, type Table } from './model';
import { ask, corrupt, list, passDays, rowsOf, VAULT, write } from './scene';

export interface World {
  clusterId: string;
  policyId: string;
  targetId: string;
  /** Where the backup disk is mounted now. */
  directory: string;
  model: Model;
  pick: <T>(options: readonly T[]) => T;
}

/** Runs an operation to its end. Returns `succeeded`, or the code and log of its refusal or failure. */
export async function attempt<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<string> {
  try {
    const runId = await beginAccepting(operation, input, anna);
    const { status, error } = await ended(runId);
    return status === 'succeeded' ? status : `${JSON.stringify(error)}\n${await logOf(runId)}`;
  } catch (error) {
    if (isAppError(error)) return error.message;
    throw error;
  }
}

const SUCCEEDED_OR_DAMAGED = /^succeeded$|RESTORE-POINT-DAMAGED/;
const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const tablesIn = (contents: object): Table[] => TABLES.filter((table) => table in contents);

/** Returns the restore points that came from a backup, newest first. */
const ownPoints = async ({ clusterId, model }: World) =>
  (await pointRows(clusterId)).filter(({ id }) => model.backups.some((backup) => backup.id === id));

async function backUp(world: World): Promise<void> {
  const { clusterId, policyId, model } = world;
  if (tablesIn(model.live).length === 0) return;
  const before = (await ownPoints(world)).map(({ id }) => id);
  expect(await attempt(tableBackup, { clusterId, policyId })).toBe('succeeded');
  const after = (await pointRows(clusterId)).map(({ id }) => id);
  model.backUp(after.find((id) => !before.includes(id)) as string);
  expect(after).toEqual(expect.arrayContaining(model.lastBeforeLosses().filter((id) => before.includes(id))));
}

/** Drops the tables in which a restore kept the replaced rows, and returns those rows. */
async function takeKept(database: string, name: string): Promise<number[]> {
  const listed = (await list(`getTables(database("${database}"))`)).map(String);
  const rows: number[] = [];
  for (const kept of listed.filter((each) => each.startsWith(`${name}_before_`))) {
    rows.push(...((await rowsOf(database, kept)) ?? []));
    await ask(`dropTable(database("${database}"), "${kept}")`);
  }
  return sorted(rows);
}

async function restore(world: World, isPartition: boolean): Promise<void> {
  const { clusterId, model, pick } = world;
  const points = await ownPoints(world);
  if (points.length === 0) return;
  const { id: pointId } = pick(points);
  const table = pick(tablesIn(model.saved(pointId)));
  const { database, name } = split(table);
  const rows = model.saved(pointId)[table] ?? [];
  const partition = isPartition && model.live[table] && rows.length > 0 ? pick(rows) % PARTITIONS : undefined;
  const partitions = partition === undefined ? undefined : [String(partition)];
  const outcome = await attempt(tableRestore, { clusterId, pointId, database, table: name, partitions });
  expect(outcome).toMatch(SUCCEEDED_OR_DAMAGED);
  const replaced = outcome === 'succeeded' ? model.restore(pointId, table, partition) : [];
  expect(await takeKept(database, name)).toEqual(sorted(replaced));
}

/** Restores one database under another name and compares every row with the model. */
async function expectRestores(
  { clusterId, model }: World,
  pointId: string,
  takenAs: string,
  database: string,
) {
  const newDatabase = 'dfs://proof';
  expect(await attempt(tableRestore, { clusterId, pointId, database, newDatabase }), pointId).toBe(
    'succeeded',
  );
  for (const table of TABLES.filter((each) => split(each).database === database)) {
    const rows = model.saved(takenAs)[table];
    expect(await rowsOf(newDatabase, split(table).name), `${table} in ${pointId}`).toEqual(
      rows && sorted(rows),
    );
  }
  await ask(`dropDatabase("${newDatabase}")`);
}

function goodDatabases(
  { model }: World,
  id: string,
  damage: { databases: string[] | null } | null | undefined,
) {
  const databases = new Set(tablesIn(model.saved(id)).map((table) => split(table).database));
  return [...databases].filter((database) => !damage || damage.databases?.includes(database) === false);
}

/** Scrubs, and then restores everything that Deck shows as good. Returns how many databases that was. */
export async function verifyGoodPoints(world: World): Promise<number> {
  const { clusterId, model } = world;
  await passDays(3);
  model.day += 3;
  await scrubRestorePoints();
  await scrubDueCopies(new Date());
  let proven = 0;
  for (const { id, condition, damage } of await ownPoints(world)) {
    expect(condition).not.toBe('expired');
    for (const database of goodDatabases(world, id, damage)) {
      await expectRestores(world, id, id, database);
      proven++;
    }
  }
  for (const copy of await db().offsiteCopy.findMany()) {
    const good = goodDatabases(world, copy.pointId, copy.damage as never);
    if (good.length === 0) continue;
    const known = (await pointRows(clusterId)).map(({ id }) => id);
    const input = { clusterId, sourceClusterId: clusterId, copyId: copy.id, nodeAlias: 'datanode1' };
    const outcome = await attempt(offsiteFetch, { ...input, directory: '/opt/fetched' });
    if (!copy.damage) expect(outcome).toBe('succeeded');
    const pointId =
      (await pointRows(clusterId)).find(({ id }) => !known.includes(id))?.id ?? expect.fail(outcome);
    for (const database of good) await expectRestores(world, pointId, copy.pointId, database);
    proven += good.length;
    expect(await attempt(deletePoint, { clusterId, pointId })).toBe('succeeded');
  }
  return proven;
}

async function onLiveTable(
  { model, pick }: World,
  script: (database: string, name: string) => string,
  rows?: [],
) {
  if (tablesIn(model.live).length === 0) return;
  const table = pick(tablesIn(model.live));
  await ask(script(split(table).database, split(table).name));
  if (rows) model.live[table] = rows;
  else delete model.live[table];
}

export const steps = {
  async write({ model, pick }) {
    const table = pick(TABLES);
    const rows = model.newRows(pick([1, 2, 9]));
    await write(table, rows);
    model.write(table, rows);
  },
  truncate: (world) => onLiveTable(world, (database, name) => `truncate("${database}", "${name}")`, []),
  drop: (world) => onLiveTable(world, (database, name) => `dropTable(database("${database}"), "${name}")`),
  backUp,
  async wait({ model, pick }) {
    const days = pick([1, 2, 9, 35]);
    await passDays(days);
    model.day += days;
  },
  corrupt: async ({ pick, directory }) =>
    void (await corrupt(0, directory, pick(['*/points/*', '*/points/*.col', '*.col']), pick(numbers(997)))),
  corruptCopy: async ({ pick }) => void (await corrupt(1, VAULT, '*/files/*', pick(numbers(997)))),
  async loseDirectory(world) {
    const { policyId, pick } = world;
    const points = (await ownPoints(world)).map(({ id }) => `points/${id}`);
    const lost = pick(['', 'work', ...points, ...points.map((point) => `${point}/data/market-*`)]);
    await onHost(0, `rm -rf ${world.directory}/${policyId}/${lost}`);
  },
  async copy(world) {
    const { clusterId, targetId } = world;
    const point = (await ownPoints(world)).find(({ damage }) => !damage);
    if (point)
      expect(await attempt(offsiteCopy, { clusterId, targetId, pointId: point.id })).toMatch(
        SUCCEEDED_OR_DAMAGED,
      );
  },
  async drill(world) {
    const points = await ownPoints(world);
    if (points.length === 0) return;
    const { id: pointId } = world.pick(points);
    const outcome = await attempt(restoreDrill, { clusterId: world.clusterId, pointId });
    expect(outcome).toMatch(SUCCEEDED_OR_DAMAGED);
    const shown = (await ownPoints(world)).find(({ id }) => id === pointId);
    if (outcome !== 'succeeded') expect(shown?.condition).toBe('damaged');
  },
  restoreTable: (world) => restore(world, false),
  restorePartition: (world) => restore(world, true),
} satisfies Record<string, (world: World) => Promise<void>>;

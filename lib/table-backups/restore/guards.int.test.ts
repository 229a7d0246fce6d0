// @needs hosts=1

import { afterEach, beforeAll, expect, test } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { ledOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { begin, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { countRows, topRows } from '@/lib/protocols/dolphindb/tables';
import { resumeRun } from '@/lib/runs/resume';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { keptTables } from '@/lib/table-backups/restore/list-kept';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { askNode, withNode } from '@/lib/testing/data';
import { faultInTest } from '@/lib/testing/faults';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { restoreDrill } from './drill';
import type { RestoreInput } from './input';
import { dropKeptTable } from './kept-tables';
import { tableRestore } from './operation';
import { tableRights } from './table-rights';

const DB = 'dfs://market';
const HOOKS = '/opt/dolphindb/server/simulator-backup';
/** 1 + 2 + … + 12 */
const SAVED = 78;
let clusterId: string;
let pointId: string;
let node: NodeArgs;

const ask = (script: string) => askNode(node.address, node.port, script);
const sum = async (table: string) => Number(await ask(`exec sum(v) from loadTable("${DB}", "${table}")`));
const write = (keys: string) =>
  ask(`loadTable("${DB}", "ticks").append!(table(${keys} as k, 1000 * ${keys} as v))`);
const tables = async () =>
  (await withNode(node.port, databaseTree, node.address)).find(({ path }) => path === DB)?.tables ?? [];
const hook = (value: object) => onHost(0, `echo '${JSON.stringify(value)}' > ${HOOKS}.json`);
const held = () => until(() => onHost(0, `ls ${HOOKS}.held 2>/dev/null || true`), 'a restore under way');
const input = (more: Partial<RestoreInput>) => ({ clusterId, pointId, database: DB, ...more });
const start = (more: Partial<RestoreInput>) => beginAccepting(tableRestore, input(more), anna);
const resume = (runId: string) => resumeRun({ runId, actor: anna }).then(() => succeeds(runId));
async function succeeds(runId: string): Promise<void> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

/** Returns the large values in the live table and in the kept ones, and drops the kept ones. */
async function takeWritten(): Promise<{ live: number; kept: number }> {
  const written = async (table: string) =>
    Number(await ask(`exec sum(v) from loadTable("${DB}", "${table}") where v >= 1000`));
  let kept = 0;
  for (const name of (await tables()).filter((each) => each.startsWith('ticks_before_'))) {
    kept += await written(name);
    await ask(`dropTable(database("${DB}"), "${name}")`);
  }
  return { live: await written('ticks'), kept };
}

withWorld();
beforeAll(async () => {
  buildPackage('3.00.2');
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] as string }], { computeNodesPerHost: 0 });
  spec.nodeSettings.push({ name: 'clusterReplicationMode', value: 'master' });
  clusterId = await deployCluster('main', '/opt/dolphindb', spec, packageOf('3.00.2'));
  node = ledOf(await resolveCluster(clusterId))[0] as NodeArgs;
  await ask(`t = table(1..12 as k, 1..12 as v)
database("${DB}", VALUE, 1..12).createPartitionedTable(t, "ticks", "k").append!(t)
database("dfs://hashed", HASH, [INT, 2], , "TSDB").createPartitionedTable(t, "ticks", "k", , "k").append!(t)
createUser("quant", "Pw-123456")
createUser("guest2", "Pw-123456")
grant("quant", 0, "dfs://hashed/ticks")
deny("guest2", 0, "dfs://hashed/ticks")`);
  const policyId = await newPolicy(clusterId, { includeSettings: false });
  await succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, anna));
  pointId = (await pointsOf({ clusterId }))[0]?.id ?? '';
});
afterEach(() => hook({}));

const some = { table: 'ticks', partitions: ['5', '6', '7'] };
/** The restore writes 1 + 3 partitions to the temporary table, 3 to the kept one, and then the first live one. */
const AT_SECOND = { hold: { restore: 8 } };

const haltsForWriter = async (runId: string) =>
  expect((await ended(runId)).error?.code).toBe('RESTORE-BEING-WRITTEN');

test('a write halts a partition restore, and its rows stay in the live table or are saved', async () => {
  await hook(AT_SECOND);
  const runId = await start(some);
  await held();
  await write('[5, 6, 7]');
  await haltsForWriter(runId);
  await hook({});
  await resume(runId);
  expect(await takeWritten()).toEqual({ live: 5000, kept: 6000 + 7000 });
});

test('a resumed partition restore leaves finished partitions alone, and saves again what has changed or lost its copy', async () => {
  await write('[7]');
  await hook({ full: AT_SECOND.hold });
  const runId = await start(some);
  expect((await ended(runId)).status).toBe('failed');
  await hook({});
  expect(await takeWritten()).toEqual({ live: 7000, kept: 5000 + 7000 });
  await write('[5, 6]');
  await resume(runId);
  expect(await takeWritten()).toEqual({ live: 5000, kept: 6000 + 7000 });
});

test.each([
  ['partitions', some, { live: 0, kept: 7000 }],
  ['a table', { table: 'ticks' }, { live: 0, kept: 7000 }],
])('discarding %s does not cover rows written after the review', async (_, what, expected) => {
  await hook({ hold: { restore: 0 } });
  const runId = await start({ ...what, discardReplaced: true });
  await held();
  await write('[7]');
  await hook({});
  if (what === some) await haltsForWriter(runId).then(() => resume(runId));
  else await succeeds(runId);
  expect(await takeWritten()).toEqual(expected);
});

const blockers = async (more: Partial<RestoreInput>) =>
  (await review(tableRestore, input(more))).findings.filter(forbids).map(({ rule }) => rule);

test('a database with another number of hash buckets is refused before anything is copied', async () => {
  await ask('database("dfs://rehashed", HASH, [INT, 5], , "TSDB")');
  expect(await blockers({ database: 'dfs://hashed', newDatabase: 'dfs://rehashed' })).toEqual([
    'RESTORE-SCHEME',
  ]);
  await ask('dropDatabase("dfs://rehashed")');
});

test('a recreated table gets its denials back, and its grants on request', async () => {
  const more = { database: 'dfs://hashed', table: 'ticks', newTable: 'again' };
  const { findings } = await review(tableRestore, input(more));
  expect(findings.filter(({ rule }) => /GRANTS|RIGHTS/.test(rule))).toMatchObject([
    { rule: 'RESTORE-GRANTS-SKIPPED', seen: 'grant quant TABLE_READ dfs://hashed/again' },
    { rule: 'RESTORE-RIGHTS', seen: 'deny guest2 TABLE_READ dfs://hashed/again' },
  ]);
  await succeeds(await start({ ...more, includeGrants: true }));
  const rights = (await withNode(8800, tableRights)).filter(({ object }) => object.endsWith('/again'));
  expect(rights.map(({ account, allowed }) => `${account} ${allowed}`).sort()).toEqual([
    'guest2 false',
    'quant true',
  ]);
  await ask('dropTable(database("dfs://hashed"), "again")');
});

test.each([
  ['restore', `0, "${DB}/ticks"`, () => start({ table: 'ticks' })],
  ['partition restore', `0, "${DB}/ticks"`, () => start(some)],
  ['drill', `16, "${DB}"`, () => beginAccepting(restoreDrill, input({}), anna)],
])(
  'a user who is denied a table cannot read its copies during or after a %s',
  async (kind, denial, begun) => {
    await ask(`createUser("wide", "Pw-123456"); grant("wide", 0, "*"); deny("wide", ${denial})`);
    const read = (database: string, table: string) =>
      ask(`login("wide", "Pw-123456"); exec sum(v) from loadTable("${database}", "${table}")`).catch(
        (error) => error.detail.seen,
      );
    const readCopies = async () => {
      const tree = (await withNode(node.port, databaseTree, node.address)).filter(
        ({ path }) => path !== 'dfs://hashed',
      );
      return Promise.all(tree.flatMap(({ path, tables: all }) => all.map((table) => read(path, table))));
    };
    const refused = (count: number) => Array(count).fill(expect.stringContaining('NoPrivilege'));
    expect(Number(await read('dfs://hashed', 'ticks'))).toBe(SAVED);
    await hook({ hold: { restore: 2 } });
    const runId = await begun();
    await held();
    expect(await readCopies()).toEqual(refused(2));
    await hook({});
    await succeeds(runId);
    expect(await readCopies()).toEqual(refused(kind === 'drill' ? 1 : 2));
    await ask('deleteUser("wide")');
    await takeWritten();
  },
);

test('replication blocks the review and the switch, and a switch that stopped halfway is completed', async () => {
  const replicate = (on: boolean) => ask(`setDatabaseForClusterReplication(database("${DB}"), ${on})`);
  await write('[1]');
  await hook({ hold: { restore: 0 } });
  const runId = await start({ table: 'ticks' });
  await held();
  await replicate(true);
  await hook({});
  expect((await ended(runId)).error).toMatchObject({ code: 'RESTORE-REPLICATED' });
  expect([await blockers({ table: 'ticks' }), await sum('ticks')]).toEqual([
    ['RESTORE-REPLICATED'],
    SAVED + 1000,
  ]);
  await replicate(false);
  // As if the node had died between the two renames.
  const { plan } = await db().run.findUniqueOrThrow({ where: { id: runId } });
  const [table = ''] = /ticks_before_\d+_\d+/.exec(JSON.stringify(plan)) ?? [];
  await ask(`renameTable(database("${DB}"), "ticks", "${table}")`);
  const drop = { clusterId, database: DB, table };
  expect((await review(dropKeptTable, drop)).findings.map(({ rule }) => rule)).toContain('KEPT-TABLE-ONLY');
  await resume(runId);
  expect([await sum('ticks'), await sum(table)]).toEqual([SAVED, SAVED + 1000]);

  expect((await keptTables(clusterId)).tables).toContainEqual(
    expect.objectContaining({ database: DB, name: table }),
  );
  await expect(beginAccepting(dropKeptTable, { ...drop, table: 'ticks' }, anna)).rejects.toThrow(
    'KEPT-TABLE-UNKNOWN',
  );
  await expect(begin(dropKeptTable, drop, { accepted: [] }, anna)).rejects.toThrow('RESTORE-DROP-HANGS');
  await succeeds(await beginAccepting(dropKeptTable, drop, anna));
  expect(await tables()).not.toContain(table);
});

test('retention spares the restore point of an unfinished restore, here of a table too wide for one query', async () => {
  const table = { database: 'dfs://wide', name: 't' };
  await ask(`t = table(1..2 as k, 1..2 as h, 1..2 as v)
db = database("dfs://wide", COMPO, [database("", VALUE, 1..3650), database("", HASH, [INT, 20])])
db.createPartitionedTable(t, "t", ["k", "h"]).append!(t)`);
  const policy = {
    name: 'short',
    selection: [{ database: table.database }],
    includeSettings: false,
    keepDaily: 1,
  };
  const where = { clusterId, policyId: await newPolicy(clusterId, policy) };
  const backUp = async () => {
    await succeeds(await beginAccepting(tableBackup, where, anna));
    return (await pointsOf(where)).map(({ id }) => id);
  };
  const [pointId = ''] = await backUp();
  await hook({ full: { restore: 0 } });
  const runId = await start({ pointId, database: table.database, table: 't', newTable: 'back' });
  expect((await ended(runId)).status).toBe('failed');
  await hook({});
  const takenAt = new Date(Date.now() - 3 * 86_400_000);
  await db().restorePoint.update({ where: { id: pointId }, data: { takenAt } });
  expect(await backUp()).toContain(pointId);
  await resume(runId);
  expect(await ask('exec sum(v) from loadTable("dfs://wide", "back") where k < 3').then(Number)).toBe(3);
  expect(await backUp()).not.toContain(pointId);

  expect(await withNode(node.port, (session) => countRows(session, table), node.address)).toBeUndefined();
  const preview = await withNode(node.port, (session) => topRows(session, table, 100), node.address);
  expect(preview).toMatchObject({ form: 'table', total: 1 });
});

test('a data node that runs low on space stops the restore by name, which cleans up and can be resumed', async () => {
  const volume = `${pathsOf(node).data}/${node.alias}/storage`;
  await onHost(0, `mv ${volume} ${volume}.old`);
  await faultInTest(0, 'smalldisk', '20m', volume);
  await onHost(0, `cp -a ${volume}.old/. ${volume}`);
  await hook({ hold: { restore: 5 } });
  const runId = await start({ table: 'ticks', newTable: 'tight' });
  await held();
  await onHost(0, `head -c $(( $(stat -f -c '%a * %S' ${volume}) - 500000 )) /dev/zero > ${volume}/filler`);
  const { error } = await ended(runId);
  expect(error).toMatchObject({ code: 'RESTORE-NODE-DISK' });
  expect(JSON.stringify(error)).toContain(`${node.alias} on ${node.address}`);
  expect(await tables()).toEqual(['ticks']);
  const drill = await review(restoreDrill, { clusterId, pointId });
  expect(drill.findings.filter(forbids)).toMatchObject([{ rule: 'RESTORE-SPACE', alias: node.alias }]);
  await Promise.all([hook({}), onHost(0, `rm ${volume}/filler`)]);
  await until(
    async () => (await blockers({ table: 'ticks' })).length === 0,
    'the leader to see the free space',
  );
  await resume(runId);
  expect(await sum('tight')).toBe(SAVED);
});

import { afterEach, beforeAll, expect, test } from 'vitest';
import { ledOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { begin, review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { resumeRun } from '@/lib/runs/resume';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { startDueDrills } from '@/lib/table-backups/policies/drills';
import { refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { getPoint, getPolicy, type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { askNode, withNode } from '@/lib/testing/data';
import { faultInTest } from '@/lib/testing/faults';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { crash, onHost, until } from '@/lib/testing/ssh/sandbox';
import { newPolicy, skipRehearsal } from '@/lib/testing/table-backups';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { restoreDrill } from './drill';
import { listDrills } from './drill-report';
import type { RestoreInput } from './input';
import { tableRestore } from './operation';
import { tableRights } from './table-rights';

const DB = 'dfs://market/l2';
const HOOKS = '/opt/dolphindb/server/simulator-backup';
const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
let clusterId: string;
let spareId: string;
let policyId: string;
let point: Point;
let nodes: NodeArgs[];
let untouched: string;

const on = (at: number, script: string) => askNode(nodes[at]?.address, nodes[at]?.port ?? 0, script);
const ask = (script: string) => on(1, script);
const sum = async (table: string, database = DB, at = 1) =>
  Number(await on(at, `exec sum(v) from loadTable("${database}", "${table}")`));
const write = (keys: string) =>
  ask(`loadTable("${DB}", "ticks").append!(table(${keys} as k, 1000 * ${keys} as v))`);
const tree = () => withNode(nodes[1]?.port ?? 0, (session) => databaseTree(session), nodes[1]?.address);
const tables = async () => (await tree()).find(({ path }) => path === DB)?.tables ?? [];
const hook = (value: object) => onHost(0, `echo '${JSON.stringify(value)}' > ${HOOKS}.json`);
const held = () => until(() => onHost(0, `ls ${HOOKS}.held 2>/dev/null || true`), 'a restore under way');
const fingerprint = () => onHost(0, `find ${point.path} -printf '%p %T@ %s %n\\n' | sort | sha256sum`);
const copies = () => onHost(0, 'find /opt -name "deck-restore-*" -o -name "deck-drill-*"');

const input = (more: Partial<RestoreInput>) => ({ clusterId, pointId: point.id, database: DB, ...more });
const start = (more: Partial<RestoreInput>) => beginAccepting(tableRestore, input(more), anna);
const drill = () => begin(restoreDrill, { clusterId, pointId: point.id }, { accepted: [] }, anna);
const resume = (runId: string) => resumeRun({ runId, actor: anna }).then(() => succeeds(runId));
async function succeeds(runId: string): Promise<void> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

/** Returns the sum of the table that holds the replaced rows, and drops it. */
async function takeKept(): Promise<number> {
  const [kept = '', ...more] = (await tables()).filter((name) => name.startsWith('ticks_'));
  expect([kept, more]).toEqual([expect.stringMatching(/^ticks_before_/), []]);
  const total = await sum(kept);
  await ask(`dropTable(database("${DB}"), "${kept}")`);
  return total;
}

/** 1 + 2 + … + 30 */
const SAVED = 465;

withWorld();
beforeAll(async () => {
  buildPackage('3.00.2');
  const deploy = (name: string, some: typeof hosts) =>
    deployCluster(
      name,
      '/opt/dolphindb',
      defaultHaSpec(some, { computeNodesPerHost: 0 }),
      packageOf('3.00.2'),
    );
  [clusterId, spareId] = await Promise.all([
    deploy('main', hosts.slice(0, 2)),
    deploy('spare', hosts.slice(2)),
  ]);
  nodes = (await Promise.all([clusterId, spareId].map(resolveCluster))).flatMap(ledOf);
  await ask(`db = database("${DB}", VALUE, 1..40)
t = table(1..30 as k, 1..30 as v)
db.createPartitionedTable(t, "ticks", "k").append!(t)
db.createPartitionedTable(t, "empty", "k")
db.createTable(t, "codes").append!(t)
database("dfs://hashed", HASH, [INT, 2], , "TSDB").createPartitionedTable(t, "ticks", "k", , "k").append!(t)
setDatabaseForClusterReplication(db, true) // no effect without clusterReplicationMode
createUser("quant", "Pw-123456")
deny("quant", 0, "${DB}/ticks")`);
  await skipRehearsal(spareId);
  policyId = await newPolicy(clusterId, { directory: '/opt/dolphindb/备份', drillCron: '0 3 * * 0' });
  await succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, anna));
  point = (await pointsOf({ clusterId }))[0] as Point;
  untouched = await fingerprint();
});
afterEach(() => hook({}));

test('restoring a database keeps the replaced tables under new names, and leaves newer tables in place', async () => {
  await write('[1, 35]');
  await ask(`dropTable(database("${DB}"), "codes"); database("${DB}").createTable(table([1] as v), "later")`);
  const { shown, word } = await review(tableRestore, input({}));
  expect(word).toBe('main');
  expect(shown?.lines).toMatchObject([
    { target: `${DB}/codes`, replaces: false, rows: 30 },
    { target: `${DB}/empty`, replaces: true, rows: 0 },
    { target: `${DB}/ticks`, replaces: true, partitions: 30, rows: 30, liveRows: 32 },
  ]);
  await expect(begin(tableRestore, input({}), { accepted: [] }, anna)).rejects.toThrow('RESTORE-REPLACES');
  await succeeds(await start({}));
  const rights = await withNode(8800, tableRights);
  expect(rights.map(({ object, allowed }) => `${allowed} ${object.replace(/_\d+_\d+$/, '')}`).sort()).toEqual(
    [`false ${DB}/ticks`, `false ${DB}/ticks_before`],
  );
  expect([await sum('ticks'), await sum('codes'), await takeKept()]).toEqual([SAVED, SAVED, SAVED + 36_000]);
  expect(await tables()).toContain('later');
  await refreshDatabases(clusterId);
  const lacking = (await protectionOf(clusterId)).databases.flatMap(({ notBackedUp }) => notBackedUp);
  expect(lacking.filter((name) => ['ticks', 'codes', 'later'].includes(name))).toEqual(['later']);
  expect([await fingerprint(), await copies()]).toEqual([untouched, '']);
});

test('selected partitions are replaced or recreated, and the others keep their newer rows', async () => {
  await write('[2, 3]');
  await ask(`dropPartition(database("${DB}"), "/4", "ticks")`);
  await succeeds(await start({ table: 'ticks', partitions: ['2', '/4'] }));
  expect([await sum('ticks'), await takeKept()]).toEqual([SAVED + 3000, 2002]);
});

test.each<[Partial<RestoreInput>, string]>([
  [{ database: 'dfs://none' }, 'RESTORE-NOT-IN-POINT'],
  [{ table: 'ticks', partitions: ['99'] }, 'RESTORE-NO-PARTITION'],
  [{ table: 'ticks', partitions: ['1'], newTable: 'absent' }, 'RESTORE-PARTITIONS'],
  [{ newDatabase: 'dfs://hashed' }, 'RESTORE-SCHEME'],
  [{ directory: 'relative' }, 'RESTORE-DIRECTORY'],
])('%o is blocked with %s', async (more, rule) => {
  const { findings } = await review(tableRestore, input(more));
  expect(findings.filter(forbids).map((each) => each.rule)).toEqual([rule]);
});

test('restores into another cluster under a new database name, and the restored users can sign in there', async () => {
  await expect(review(tableRestore, input({ clusterId: spareId }))).rejects.toThrow('NOT-FOUND');
  const other = { clusterId: spareId, sourceClusterId: clusterId, includeSettings: true };
  await succeeds(await start({ ...other, newDatabase: 'dfs://copy' }));
  expect([await sum('ticks', 'dfs://copy', 2), await sum('codes', 'dfs://copy', 2)]).toEqual([SAVED, SAVED]);
  const quant = { user: 'quant', password: 'Pw-123456' };
  await withNode(nodes[2]?.port ?? 0, async () => {}, nodes[2]?.address, quant);
});

test('a restore waits for a node that dies, and leaves the live table alone until it is verified', async () => {
  const before = await sum('ticks');
  await hook({ hold: { restore: 10 } });
  const runId = await start({ table: 'ticks', discardReplaced: true });
  await held();
  await onHost(0, `${crash("pgrep -f 'localSite [^ ]*:datanode1 '")}; rm ${HOOKS}.held`);
  await hook({});
  await until(async () => (await logOf(runId)).includes('is not responding'), 'the restore to notice');
  expect(await sum('ticks')).toBe(before);
  const { findings } = await review(tableRestore, input({ table: 'codes' }));
  expect(findings.filter(forbids)).toMatchObject([{ rule: 'DATA-NODE-SILENT', alias: 'datanode1' }]);
  await succeeds(await beginAccepting(operate('start'), { clusterId }, anna));
  await succeeds(runId);
  expect(await sum('ticks')).toBe(SAVED);
  expect((await tables()).filter((name) => name.startsWith('ticks'))).toEqual(['ticks']);
});

test('a full disk fails the copy and the restore with specific errors, and both can be resumed', async () => {
  await write('[1]');
  await faultInTest(0, 'smalldisk', '2m', '/opt/small');
  // Enough for the review, but not for the files, each of which takes a block.
  await onHost(0, 'head -c 2000000 /dev/zero > /opt/small/filler');
  const runId = await start({ table: 'ticks', directory: '/opt/small' });
  expect((await ended(runId)).error).toMatchObject({ code: 'RESTORE-DISK-FULL' });
  await onHost(0, 'rm /opt/small/filler');
  await hook({ full: { restore: 10 } });
  await resumeRun({ runId, actor: anna });
  expect((await ended(runId)).error).toMatchObject({ code: 'SERVER-JOB-DISK-FULL' });
  expect(await sum('ticks')).toBe(SAVED + 1000);
  await hook({});
  await resume(runId);
  expect([await sum('ticks'), await takeKept()]).toEqual([SAVED, SAVED + 1000]);
});

test('a restore that reports no error but lacks rows never replaces the live table', async () => {
  await write('[1]');
  await hook({ hold: { restore: 10 } });
  const runId = await start({ table: 'ticks' });
  await held();
  const staging = (await tables()).find((name) => name.includes('_restoring_'));
  await ask(`dropPartition(database("${DB}"), "/1", "${staging}")`);
  await hook({});
  expect((await ended(runId)).error).toMatchObject({
    code: 'RESTORE-ROWS',
    seen: '/1: expected 1 rows, found 0',
  });
  expect(await sum('ticks')).toBe(SAVED + 1000);
  await resume(runId);
  expect([await sum('ticks'), await takeKept()]).toEqual([SAVED, SAVED + 1000]);
});

test('a table that appears during the restore is not replaced, and the next restore drops the leftover', async () => {
  await hook({ hold: { restore: 0 } });
  const runId = await start({ table: 'codes', newTable: 'fresh' });
  await held();
  await ask(`t = table([7] as v); database("${DB}").createTable(t, "fresh").append!(t)`);
  await hook({});
  expect((await ended(runId)).error).toMatchObject({ code: 'RESTORE-NAME-TAKEN' });
  await succeeds(await start({ table: 'codes', newTable: 'fresher' }));
  expect((await tables()).filter((name) => name.startsWith('fresh'))).toEqual(['fresh', 'fresher']);
  expect(await sum('fresh')).toBe(7);
});

test('a scheduled drill runs once, reports every table and leaves nothing behind', async () => {
  const before = await tree();
  const due = (await getPolicy(clusterId, policyId)).nextDrillAt as Date;
  await startDueDrills(due);
  await succeeds((await listDrills({ clusterId }))[0]?.runId ?? '');
  await startDueDrills(due);
  const drills = await listDrills({ clusterId }, { skip: 0, take: 10 });
  expect(drills).toMatchObject([{ status: 'passed', databases: ['dfs://hashed', DB] }]);
  expect(drills[0]?.durationMs).toBeGreaterThan(0);
  expect(drills[0]?.report.results[1]?.tables).toContainEqual(
    expect.objectContaining({ name: 'ticks', partitions: 30, rows: 30 }),
  );
  expect([await tree(), await copies(), await fingerprint()]).toEqual([before, '', untouched]);
});

test('a scheduled drill that cannot start is recorded once as failed, and tried again', async () => {
  await db().restorePoint.update({ where: { id: point.id }, data: { hostId: 'removed' } });
  for (let i = 0; i < 2; i++)
    await startDueDrills((await getPolicy(clusterId, policyId)).nextDrillAt as Date);
  await db().restorePoint.update({ where: { id: point.id }, data: { hostId: point.hostId } });
  expect(await listDrills({ clusterId }, { skip: 0, take: 10 })).toMatchObject([
    { status: 'failed', report: { startError: { code: 'RESTORE-HOST-REMOVED' } } },
    { status: 'passed' },
  ]);
});

test('a corrupted file fails the drill and the restore, but the other tables can still be restored', async () => {
  const before = await tree();
  await onHost(0, `printf XXXX > "$(find ${point.path} -path '*/l2/ticks/*/v.col' | head -n 1)"`);
  const runId = await drill();
  expect((await ended(runId)).error).toMatchObject({ code: 'RESTORE-POINT-DAMAGED' });
  const failed = (await listDrills({ clusterId }, { skip: 0, take: 10 })).find(
    (each) => each.runId === runId,
  );
  expect(failed?.status).toBe('failed');
  expect(failed?.report.results[1]?.error?.seen).toContain('v.col: FAILED');
  expect((await getPoint(clusterId, point.id)).status).toBe('damaged');
  expect((await ended(await start({ table: 'ticks' }))).error).toMatchObject({
    code: 'RESTORE-POINT-DAMAGED',
  });
  expect([await tree(), await copies()]).toEqual([before, '']);
  await succeeds(await start({ table: 'codes', newTable: 'rescued' }));
  expect(await sum('rescued')).toBe(SAVED);
});

import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { handleApi } from '@/lib/api/handle';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { placementsOf } from '@/lib/core/topology/replicas';
import { createToken } from '@/lib/identity/tokens/tokens';
import { statusHub } from '@/lib/monitoring/status/hub';
import { type WatchedCluster, watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { skipRehearsal } from '@/lib/testing/table-backups';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { setUpMove } from '../policies/set-up-move';
import { restoreDrill } from '../restore/drill';
import { gatherRestoreFacts } from '../restore/facts';
import { tableRestore } from '../restore/operation';
import { spaceFindings } from '../restore/space';
import { verifyPoint } from '../scrub/verify-point';
import { moveBackup } from './backup';
import { compareMove } from './compare';
import { moveRestore } from './restore';
import type { Comparison } from './types';
import { moveView } from './view';

const DB = 'dfs://market';
let clusterId: string;
let targetClusterId: string;
let secret: string;

const onServer = (script: string) => askNode(addresses[0], 8848, script);
const onCluster = (script: string) => askNode(addresses[1], 8802, script);
const backup = () => ({ clusterId, targetClusterId });
const restore = () => ({ clusterId: targetClusterId, sourceClusterId: clusterId });
const rules = ({ findings }: { findings: { rule: string }[] }) => findings.map(({ rule }) => rule);
const states = ({ items }: Comparison) =>
  Object.fromEntries(items.map(({ name, state }) => [name.replace(`${DB}/`, ''), state]));

async function api(method: string, path: string, body?: object) {
  const init = { method, headers: { authorization: `Bearer ${secret}` }, body: JSON.stringify(body) };
  return (await handleApi(new Request(`http://deck/api/v1/clusters/${clusterId}${path}`, init))).json();
}
const compare = (): Promise<Comparison> => api('POST', '/move/compare');
async function succeeds(started: Promise<string>): Promise<void> {
  const runId = await started;
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

withWorld();
beforeAll(async () => {
  buildPackage('3.00.2');
  const pkg = packageOf('3.00.2');
  const spec = defaultHaSpec([{ name: 'P2', address: addresses[1] ?? '' }], { computeNodesPerHost: 0 });
  [clusterId, targetClusterId] = await Promise.all([
    deployStandalone({ pkg }),
    deployCluster('big', '/opt/dolphindb', spec, pkg),
  ]);
  await skipRehearsal(targetClusterId, '3.00.2');
  await skipRehearsal(clusterId, '3.00.2');
  await db().user.create({
    data: { id: 'mia', name: 'mia', username: 'mia', email: 'mia', role: 'administrator' },
  });
  const token = { name: 'ci', role: 'administrator', clusterIds: null, days: 1 } as const;
  ({ secret } = await createToken(token, { userId: 'mia', userName: 'mia' }));
  await onServer(`db = database("${DB}", VALUE, 1..5)
t = table(1..3 as k, 1..3 as v)
db.createPartitionedTable(t, "ticks", "k").append!(t)
db.createPartitionedTable(t, "empty", "k")
db.createTable(t, "codes").append!(t)
database("dfs://unused", VALUE, 1..5)
createCatalog("trading")
createSchema("trading", "${DB}", "stock")
createSchema("trading", "dfs://unused", "idle")
createUser("quant", "Pw-123456")
createUser("leaver", "Pw-123456")
createGroup("desk", ["quant"])
grant("desk", 0, "${DB}/ticks")
deny("quant", 0, "${DB}/codes")
share streamTable(1:0, ["x"], [INT]) as feed`);
  await onHost(
    0,
    'cd /opt/dolphindb/server && mkdir -p modules && echo "module fx" > modules/fx.dos && echo 1 > startup.dos',
  );
});

test('the API reads a standalone server', async () => {
  const inventory = (await watchedClusters()).find(({ id }) => id === clusterId) as WatchedCluster;
  const poller = new ClusterPoller(inventory, { intervalMs: () => 300, changed() {}, confirmed() {} });
  statusHub().pollers.set(clusterId, poller);
  onTestFinished(() => {
    poller.stop();
    statusHub().pollers.clear();
  });
  await vi.waitUntil(() => poller.status, { timeout: 60_000 });
  expect((await api('GET', '/replicas')).error.code).toBe('LAYOUT-UNSUPPORTED');
  for (const path of ['', '/status', '/nodes', '/config/drift', '/config/revisions'])
    expect((await api('GET', path)).error, path).toBeUndefined();
  expect(JSON.stringify(await api('GET', '/config'))).toContain('"kind":"dolphindb.cfg"');
});

test('a move needs a cluster as its target, and a role on both sides', async () => {
  const oneSide: Access = { clusters: { [clusterId]: 'administrator', [targetClusterId]: 'viewer' } };
  await expect(setUpMove(oneSide, backup(), anna)).rejects.toThrow('AUTH-FORBIDDEN');
  const refusal = async (body: object) => (await api('POST', '/move', body)).error?.code;
  expect(await refusal({ targetClusterId: clusterId })).toBe('SERVER-MOVE-TARGET');
  expect(await refusal({ targetClusterId, directory: '../x' })).toBe('BACKUP-POLICY-INVALID');
  expect(await refusal({ targetClusterId })).toBeUndefined();
  expect(await refusal({ targetClusterId })).toBe('SERVER-MOVE-EXISTS');
  expect(await moveView(oneSide, clusterId)).toEqual({ exists: true });
  await expect(compareMove(oneSide, clusterId)).rejects.toThrow('AUTH-FORBIDDEN');
  await expect(review(moveBackup, { clusterId, targetClusterId: clusterId })).rejects.toThrow(
    'SERVER-MOVE-NONE',
  );
  await expect(review(moveRestore, restore())).rejects.toThrow('SERVER-MOVE-NO-BACKUP');
});

test('tables and accounts arrive, and the rest is listed', async () => {
  await succeeds(beginAccepting(moveBackup, backup(), anna));
  await succeeds(beginAccepting(moveRestore, restore(), anna));
  const found = await compare();
  expect(states(found)).toEqual({
    ticks: 'same',
    empty: 'same',
    codes: 'same',
    quant: 'same',
    leaver: 'same',
    desk: 'same',
  });
  expect(found).toMatchObject({ verdict: 'same', problems: [] });
  expect(Number(await onCluster(`exec sum(v) from loadTable("${DB}", "ticks")`))).toBe(6);
  expect(Object.fromEntries(found.leftBehind.map(({ kind, names }) => [kind, names]))).toMatchObject({
    'stream-table': ['feed'],
    catalog: ['trading.idle (dfs://unused)'],
    'empty-database': ['dfs://unused'],
    module: expect.arrayContaining(['/opt/dolphindb/server/modules/fx.dos']),
    script: expect.arrayContaining(['/opt/dolphindb/server/startup.dos']),
  });
  expect((await api('GET', '/move')).progress.comparison).toEqual(found);
});

test('every change after the backup shows, even with equal row counts', async () => {
  const append = (table: string, v: number) =>
    `loadTable("${DB}", "${table}").append!(table([1] as k, [${v}] as v))`;
  await onCluster(append('codes', 8));
  await onServer(`${append('ticks', 9)}
${append('codes', 9)}
database("${DB}").createTable(table([1] as k), "late")
dropTable(database("${DB}"), "empty")
deleteUser("leaver")
grant("quant", 0, "${DB}/late")`);
  expect(states(await compare())).toEqual({
    ticks: 'different',
    codes: 'written',
    late: 'missing',
    empty: 'dropped',
    leaver: 'dropped',
    quant: 'different',
    desk: 'same',
  });
  expect(rules(await review(moveRestore, restore()))).toContain('SERVER-MOVE-STALE');
  let isWriting = true;
  const reviewed = review(moveBackup, backup()).finally(() => {
    isWriting = false;
  });
  while (isWriting) await onServer(append('ticks', 0));
  expect(rules(await reviewed)).toEqual(
    expect.arrayContaining(['SERVER-MOVE-WRITING', 'SERVER-MOVE-TABLES-EXIST', 'SERVER-MOVE-ACCOUNTS-EXIST']),
  );
});

test('repeating the move catches up, and still names what only the cluster has kept', async () => {
  await succeeds(beginAccepting(moveBackup, backup(), anna));
  expect((await moveView(fullAccess, clusterId)).progress).toMatchObject({
    restore: undefined,
    comparison: undefined,
  });
  const { findings } = await review(moveRestore, restore());
  expect(findings.find(({ rule }) => rule === 'SERVER-MOVE-TARGET-WRITTEN')?.covers).toEqual([`${DB}/codes`]);
  await succeeds(beginAccepting(moveRestore, restore(), anna));
  expect(states(await compare())).toEqual({
    ticks: 'same',
    late: 'same',
    empty: 'dropped',
    leaver: 'dropped',
    codes: 'same',
    quant: 'same',
    desk: 'same',
  });
  expect((await api('GET', '/move')).progress.keptUsers).toEqual(['quant']);
});

test('a standalone server verifies, drills and restores its own restore point', async () => {
  const point = { clusterId, pointId: (await api('GET', '/move')).progress.pointId as string };
  await succeeds(beginAccepting(verifyPoint, point, anna));
  await succeeds(beginAccepting(restoreDrill, point, anna));
  await onServer(`dropTable(database("${DB}"), "ticks")`);
  await succeeds(beginAccepting(tableRestore, { ...point, includeSettings: true }, anna));
  expect(Number(await onServer(`exec sum(v) from loadTable("${DB}", "ticks")`))).toBe(15);
  const server = await resolveCluster(clusterId);
  const { disks } = await gatherRestoreFacts(server, point);
  expect(spaceFindings(disks, placementsOf(server.spec), { bytes: 2 ** 50, largestBytes: 0 })).toMatchObject([
    { rule: 'RESTORE-SPACE' },
  ]);
});

test('a stopped server is not checked, and closing the move keeps its backups', async () => {
  await succeeds(beginAccepting(operate('stop'), { clusterId }, anna));
  const { verdict, leftBehind } = await compare();
  expect(verdict).toBe('incomplete');
  expect(leftBehind.find(({ kind }) => kind === 'scheduled-job')).not.toHaveProperty('names');
  expect(await api('POST', '/move/close')).toEqual({ exists: false });
  expect(await db().restorePoint.count({ where: { clusterId } })).toBeGreaterThan(0);
});

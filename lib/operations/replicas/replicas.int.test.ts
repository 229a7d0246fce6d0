import { beforeAll, expect, test } from 'vitest';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { tokenOf } from '@/lib/core/findings/consent';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { checkReplicas } from '@/lib/operations/replicas/health/check';
import { repairsOf } from '@/lib/operations/replicas/health/diagnose';
import { replicaMetricsText } from '@/lib/operations/replicas/health/metrics';
import type { RepairKind } from '@/lib/operations/replicas/health/types';
import { addNode } from '@/lib/protocols/dolphindb/membership';
import { listChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { createTable, rowsIn, script, steadyWrites } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { admin, beginAccepting, cancelAt, deployCluster, withWorld } from '@/lib/testing/world';
import { adoptDrift } from '../configure/adopt-drift';
import { begin, review } from '../operation';
import { moveBatch } from './move-batch';
import { rebalance } from './rebalance';
import { repairReplicas } from './repair';
import { copyGoodReplicas, correctMetadata, deleteBadReplicas } from './repair-actions';

const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
let clusterId: string;

const onLeader = async <T>(ask: (session: DdbSession) => Promise<T>) =>
  onLeaderOf(await resolveCluster(clusterId), 10_000, ask);
const call = (name: string, ...args: (string | string[])[]) =>
  onLeader((session) => session.call(name, args));

const allChunks = () => onLeader((session) => listChunks(session));
const conditions = (json: string) =>
  everywhere(`cd /opt/dolphindb/server && echo '${json}' > next && mv next simulator-chunks.json`);

/** Returns the chunk of one partition of `dfs://db`, and its holders. */
async function chunk(partition: number) {
  const found = (await allChunks()).find(({ path }) => path.startsWith(`/db/${partition}/`));
  const [first = '', second = ''] = found?.replicas.map(({ alias }) => alias) ?? [];
  return { id: found?.id ?? '', first, second };
}

async function damage(partition: number, ...faults: string[]): Promise<void> {
  const { id, first, second } = await chunk(partition);
  for (const [at, fault] of faults.entries())
    await call('simulatorDamageReplica', id, at ? second : first, fault);
}

const inputOf = async (repair: RepairKind, ...partitions: number[]) => ({
  clusterId,
  repair,
  chunkIds: (await Promise.all(partitions.map(chunk))).map(({ id }) => id),
});
const run = async (input: Awaited<ReturnType<typeof inputOf>> & { keep?: string }) =>
  ended(await beginAccepting(repairReplicas, input, admin));
const saved = async (id: string) =>
  (
    await everywhere(
      `cat /opt/dolphindb/saved-replicas/*/*/${id}/meta.json 2>/dev/null | grep -o rows || true`,
    )
  )
    .join(' ')
    .match(/rows/g)?.length ?? 0;

async function problems(full = true) {
  const report = await checkReplicas(clusterId, { full });
  expect(report.failure).toBeUndefined();
  return Object.fromEntries(
    report.problems.map((each) => [each.path.split('/')[2], `${each.kind}: ${repairsOf(each).join(' ')}`]),
  );
}

withWorld();
beforeAll(async () => {
  clusterId = await deployCluster(
    'ticks',
    '/opt/dolphindb',
    defaultHaSpec(hosts, { computeNodesPerHost: 0, ha: false }),
  );
  await everywhere('echo 0 > /opt/dolphindb/server/simulator-recovery-ms');
  await createTable('dfs://db');
  await script('loadTable("dfs://db", "t").append!(table(1..12 as k, 1..12 as v))');
  await createTable('dfs://live');
});

test('ongoing writes are not reported as replica problems', async () => {
  await conditions('{"writeMs": 1000}');
  const writer = steadyWrites('dfs://live');
  await expect.poll(async () => (await allChunks()).map(({ state }) => state)).toContain('CONSTRUCTING');
  const found = await problems();
  await writer.end();
  await conditions('{}');
  expect(found).toEqual({});
});

test('a full check finds every kind of damage, a quick check finds most, and counts are exported as metrics', async () => {
  for (const [partition, faults] of Object.entries({
    2: 'corrupted',
    3: 'stale',
    4: 'short',
    5: 'ahead',
    6: 'unreported',
    7: 'waiting',
    8: 'stale stale',
    9: 'absent absent',
  }))
    await damage(Number(partition), ...faults.split(' '));
  const { id, first } = await chunk(10);
  await call('deleteReplicas', [id], first);
  const listed = {
    2: 'corrupted: recopy',
    3: 'stale: report recopy',
    5: 'ahead: report adopt',
    6: 'missing: report copy',
    7: 'stuck: report',
    8: 'behind: report lower-version',
    10: 'missing: copy',
  };
  expect(await problems(false)).toEqual(listed);
  expect(await problems()).toEqual({ ...listed, 4: 'different: recopy', 9: 'lost: report forget' });
  expect(await replicaMetricsText()).toContain(
    'dolphindb_cluster_replica_problems{cluster="ticks",kind="missing"} 2',
  );
});

test('low-risk repairs need no confirmation, and fail if the problem remains', async () => {
  for (const input of [await inputOf('report', 6, 7), await inputOf('copy', 10)])
    expect((await ended(await begin(repairReplicas, input, { accepted: [] }, admin))).error).toBeUndefined();
  expect((await run(await inputOf('report', 3))).error?.code).toBe('REPLICAS-UNVERIFIED');
});

test('a repair that can lose data requires typed confirmation, and is rejected for a healthy or unsuitable chunk', async () => {
  const input = await inputOf('recopy', 2);
  const accepted = (await review(repairReplicas, input)).findings.map(tokenOf);
  await expect(begin(repairReplicas, input, { accepted, word: 'tick' }, admin)).rejects.toMatchObject({
    code: 'REPAIR-LOSS',
  });
  await expect(run(await inputOf('forget', 2))).rejects.toMatchObject({ code: 'REPAIR-UNSUITABLE' });
  await expect(run(await inputOf('recopy', 4))).rejects.toMatchObject({ code: 'REPAIR-UNSUITABLE' });
  await expect(run(await inputOf('recopy', 11))).rejects.toMatchObject({ code: 'REPAIR-NOTHING' });
});

test('a recopy saves both replicas before replacing the bad one, and resumes after an interruption', async () => {
  const input = await inputOf('recopy', 2, 3);
  cancelAt(copyGoodReplicas);
  const { id: runId, status } = await run(input);
  registerAction(copyGoodReplicas);
  expect([status, await saved(input.chunkIds[0] ?? ''), (await chunk(2)).second]).toEqual([
    'cancelled',
    2,
    '',
  ]);
  await resumeRun({ runId, actor: admin });
  expect((await ended(runId)).status).toBe('succeeded');
});

test('the remaining repair types leave healthy replicas and lose only the expected rows', async () => {
  const keep = (await chunk(4)).second;
  for (const input of [
    { ...(await inputOf('recopy', 4)), keep },
    await inputOf('adopt', 5),
    await inputOf('lower-version', 8),
    await inputOf('forget', 9),
  ])
    expect((await run(input)).error, input.repair).toBeUndefined();
  expect(await problems()).toEqual({});
  // Partition 8 lost its last row, and partition 9 both.
  expect(await script('exec sum(v) from loadTable("dfs://db", "t")')).toBe(2 * 78 - 8 - 2 * 9);
});

test('nothing is deleted if the replica to keep becomes corrupted after the review', async () => {
  await damage(11, 'stale');
  const { id, second } = await chunk(11);
  cancelAt(deleteBadReplicas);
  const { id: runId } = await run(await inputOf('recopy', 11));
  registerAction(deleteBadReplicas);
  await call('simulatorDamageReplica', id, second, 'corrupted');
  await resumeRun({ runId, actor: admin });
  expect([(await ended(runId)).error?.code, (await chunk(11)).second]).toEqual(['REPAIR-CHANGED', second]);
  await script('dropDatabase("dfs://db")');
});

test('a rebalance under writes resumes after an interruption, evens out the nodes and loses no row', async () => {
  await script(
    'db = database("dfs://old", VALUE, 1..30)\nt = table(take(1..30, 30000) as k, 1..30000 as v)\ndb.createPartitionedTable(t, "t", "k").append!(t)',
  );
  const held = async () =>
    (await allChunks()).filter(
      ({ path, replicas }) => /^\/old\/\d/.test(path) && replicas.some(({ alias }) => alias === 'datanode3'),
    );
  const ids = (await held()).map(({ id }) => id);
  for (const to of ['datanode1', 'datanode2']) await call('moveReplicas', 'datanode3', to, ids);
  await expect.poll(held, { timeout: 30_000 }).toEqual([]);
  const rows = await rowsIn('dfs://live');
  const writer = steadyWrites('dfs://live');
  cancelAt(moveBatch);
  const { id: runId } = await ended(await beginAccepting(rebalance, { clusterId, batchSize: 10 }, admin));
  registerAction(moveBatch);
  await resumeRun({ runId, actor: admin });
  expect(await ended(runId)).toMatchObject({ status: 'succeeded' });
  await writer.end();
  const report = await checkReplicas(clusterId, { full: true });
  const bytes = report.nodes.map((node) => node.bytes ?? 0);
  expect(Math.max(...bytes) / Math.min(...bytes)).toBeLessThanOrEqual(1.2);
  expect([report.counts, await rowsIn('dfs://old'), await rowsIn('dfs://live')]).toEqual([
    {},
    30_000,
    rows + 12 * writer.writes,
  ]);
});

test('a data node that was added outside Deck makes no chunk look lost, and blocks repairs until it is adopted', async () => {
  await createTable('dfs://db');
  await damage(1, 'absent', 'absent');
  const input = await inputOf('forget', 1);
  cancelAt(correctMetadata);
  const { id: runId } = await run(input);
  registerAction(correctMetadata);
  await onLeader((session) =>
    addNode(session, { host: addresses[0] as string, port: 8810, alias: 'extra', role: 'datanode' }),
  );
  expect(await checkReplicas(clusterId, { full: true })).toMatchObject({ unknown: ['extra'], problems: [] });
  await resumeRun({ runId, actor: admin });
  expect([(await ended(runId)).error?.code, (await chunk(1)).id]).toEqual([
    'DATA-NODE-UNKNOWN',
    input.chunkIds[0],
  ]);
  await expect(run(input)).rejects.toMatchObject({ code: 'DATA-NODE-UNKNOWN' });
  await expect(beginAccepting(rebalance, { clusterId, batchSize: 10 }, admin)).rejects.toMatchObject({
    code: 'DATA-NODE-UNKNOWN',
  });
  await checkDrift(clusterId);
  await adoptDrift({ clusterId, note: '' }, admin);
  await expect(run(input)).rejects.toMatchObject({ code: 'DATA-NODE-SILENT' });
});

// @needs hosts=0 unzip
// The data directory of 7069c80, which README.md describes. The tests share one copy, and those that change it come last.
import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { resumeOperation } from '@/lib/change-control/start';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { moveLinks, openMoves } from '@/lib/cluster/storage/open-moves';
import { fullAccess } from '@/lib/core/access/access';
import { healthOf } from '@/lib/health/health';
import { targetFor } from '@/lib/inventory/hosts/target';
import { destroyedRecord, formerCluster } from '@/lib/operations/destroy/record';
import { hostMaintenance } from '@/lib/operations/maintenance/host-state';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { guardCreate } from '@/lib/runs/guards';
import { planSteps } from '@/lib/runs/plan-schema';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { remainingWork } from '@/lib/runs/resume';
import { storedPlan } from '@/lib/runs/stored-plan';
import { scratchDirIn } from '@/lib/table-backups/rehearsal/clean-up';
import { userNamed } from '@/lib/testing/released-access';
import { dirForFile } from '@/lib/testing/temp-dir';
import {
  blockFixtureHosts,
  expectEveryStepToLoad,
  expectNoRowLost,
  releaseOpener,
  reopenWithNewKey,
  storedText,
} from './open-release.ts';

vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));

const COMMIT = '7069c80';
const CLUSTER = 'cmybveyzh000jey7dsgmhhdk9';
const SOLO = 'cmybvea7d000bey7dw23pznqx';
const TICKS = 'cmybvep86000fey7d8s02v6ex';
const RETIRED = 'cmybvds8t0006ey7d6chul3wf';

const dir = path.join(dirForFile('deck-released-'), COMMIT);
const openRelease = releaseOpener();
blockFixtureHosts();

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-12-31T18:05Z'), shouldAdvanceTime: true });
  await openRelease(COMMIT, dir);
});

test('keeps every row', () => expectNoRowLost(COMMIT, dir));

test('loads every stored step', expectEveryStepToLoad);

test('shows every run', async () => {
  const runs = await db().run.findMany();
  expect(runs).toHaveLength(10);
  for (const { id, kind, status } of runs) expect(await getRunView(id)).toMatchObject({ kind, status });
});

test('keeps the host in maintenance, and its nodes down', async () => {
  const { id } = await db().host.findFirstOrThrow({ where: { address: '10.0.0.82' } });
  expect((await hostMaintenance(id, fullAccess)).clusters).toMatchObject([
    { name: 'market-data', phase: 'down', reason: 'Kernel update', overdue: false },
  ]);
  const startsAll = storedPlan(
    await db().run.findFirstOrThrow({ where: { clusterId: CLUSTER, kind: 'deploy' } }),
  );
  await expect(guardCreate(CLUSTER, 'start', startsAll)).rejects.toMatchObject({
    code: 'HOST-IN-MAINTENANCE',
  });
  const { entries } = await healthOf(CLUSTER, Date.parse('2026-12-31T23:00Z'));
  expect(entries.map(({ key }) => key)).toContainEqual(expect.stringMatching(/maintenance.overdue/i));
});

test.each([
  [
    'volumes',
    CLUSTER,
    'datanode1',
    '/opt/dolphindb/server/clusterDemo/data/datanode1/storage',
    '/srv/disk2/datanode1',
  ],
  ['chunkMetaDir', SOLO, 'local8848', '/opt/solo/server/local8848/storage', '/srv/disk2/solo-meta'],
])('knows the old copy, the link and the data of the moved %s', async (parameter, id, alias, named, to) => {
  expect(await openMoves(id)).toMatchObject([{ isVerified: true, move: { parameter, node: { alias } } }]);
  expect(await moveLinks(id)).toMatchObject([{ alias, parameter, named, to }]);
  expect((await dataRecords(id)).find((record) => record.alias === alias)?.directories).toContainEqual(
    expect.objectContaining({ parameter, path: expect.stringContaining(to) }),
  );
});

test('knows what the destroyed server was and where its files are, and does not start it', async () => {
  const was = await destroyedRecord(RETIRED);
  expect(was).toMatchObject({ name: 'retired', state: 'aside', roots: [{ root: '/opt/retired' }] });
  expect(formerCluster(await resolveCluster(RETIRED), was)).toMatchObject({
    spec: { nodes: [{ alias: 'local8858', port: 8858 }] },
    installations: [{ address: '10.0.0.80', dir: '/opt/retired' }],
  });
  await expect(review(operations.start, { clusterId: RETIRED })).rejects.toMatchObject({
    code: 'CLUSTER-DESTROYED',
  });
});

test('counts neither the unfinished rehearsal nor the unfinished move as passed', async () => {
  const { hosts } = await resolveCluster(SOLO);
  expect(await storedRehearsal(SOLO)).toEqual({
    scratch: { hostId: hosts[0]?.id, dir: scratchDirIn('/opt/solo/server', SOLO) },
  });
  expect(await openMoves(TICKS)).toMatchObject([{ isVerified: false }]);
  expect(await moveLinks(TICKS)).toEqual([]);
});

test('stores no secret in plain text, and decrypts them after the key is rotated', async () => {
  expect(/sandbox-Root-1|Fixture-admin-1/.test(await storedText(dir))).toBe(false);
  await reopenWithNewKey(dir);
  for (const id of [CLUSTER, SOLO, TICKS]) {
    const { hosts } = await resolveCluster(id);
    expect(await consoleAccount(id, hosts)).toMatchObject({ password: 'Fixture-admin-1' });
    for (const host of hosts) expect(JSON.stringify(await targetFor(host.id))).toContain('sandbox-Root-1');
  }
});

test.each([
  ['rehearse', SOLO],
  ['move-directory', TICKS],
])('resumes the interrupted %s', async (kind, clusterId) => {
  vi.spyOn(preflight, 'reviewResume').mockResolvedValue([]);
  await reconcileRuns();
  const { id: runId } = await db().run.findFirstOrThrow({ where: { clusterId, kind } });
  expect(await getRunView(runId)).toMatchObject({ status: 'interrupted', canResume: true });
  expect(planSteps((await remainingWork(runId)).plan).map(({ action }) => action)).toContain(kind);
  expect(await resumeOperation({ runId }, await userNamed('operator'))).toEqual({ state: 'started', runId });
});

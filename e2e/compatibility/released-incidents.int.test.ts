// @needs hosts=0 unzip
// The data directory of 72dcff4, which README.md describes. The tests share one copy, and those that change it come last.

import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { queueFollowUps } from '@/lib/alerts/delivery/follow-ups';
import { openIncidents } from '@/lib/alerts/incidents/queries';
import { storeEvents } from '@/lib/alerts/incidents/store';
import { rulesOf } from '@/lib/change-control/rules';
import { resumeOperation } from '@/lib/change-control/start';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { resultOfRun } from '@/lib/page-data/run-result';
import { db } from '@/lib/platform/db/client';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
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

const COMMIT = '72dcff4';

const dir = path.join(dirForFile('deck-released-'), COMMIT);
const openRelease = releaseOpener();
blockFixtureHosts();

const runOf = async (kind: string): Promise<string> =>
  (await db().run.findFirstOrThrow({ where: { kind } })).id;

let clusterId: string;
beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2027-01-04T06:30Z'), shouldAdvanceTime: true });
  await openRelease(COMMIT, dir);
  clusterId = (await db().cluster.findFirstOrThrow()).id;
});

test('keeps every row', () => expectNoRowLost(COMMIT, dir));

test('loads every stored step', expectEveryStepToLoad);

test.each([
  ['drop-partitions', 'dropped 2 partitions with 200 rows'],
  ['set-retention', 'The retention policy is set'],
  ['extend-partitions', 'The partition scheme is extended'],
])('shows the run of %s with its result', async (kind, result) => {
  const view = await getRunView(await runOf(kind));
  expect(view).toMatchObject({ kind, status: 'succeeded' });
  expect((await resultOfRun(view))?.text.en).toContain(result);
});

test('says that the partitions of a drop without a backup are gone', async () => {
  const result = await resultOfRun(await getRunView(await runOf('drop-partitions')));
  expect(result?.dropped?.text.en).toMatch(/^No restore point holds 2 dropped partitions .* gone\.$/);
});

test('shows the open incident with its effect, timeline and acknowledgement, and queues nothing again', async () => {
  const { incidents } = await openIncidents();
  const incident = incidents.find(({ alerts }) => alerts.some(({ subject }) => subject === 'computenode2'));
  expect(incident).toMatchObject({
    effect: { kind: 'none', reads: 'yes', writes: 'yes' },
    acknowledgedBy: 'admin (API token fixture)',
  });
  expect(JSON.stringify(incident?.timeline)).toContain('computenode2');
  const where = { event: { not: 'repeat' } };
  const before = await db().alertDelivery.count({ where });
  await storeEvents(clusterId, [], new Date());
  await queueFollowUps(new Date());
  expect(await db().alertDelivery.count({ where })).toBe(before);
});

test('keeps the freeze that holds running operations', async () => {
  expect(await rulesOf(clusterId)).toMatchObject({
    windows: [{ from: '13:00', to: '16:00', holdsRuns: true }],
  });
});

test('stores no secret in plain text, and decrypts them after the key is rotated', async () => {
  expect(/Fixture-pass-1|sandbox-Root-1/.test(await storedText(dir))).toBe(false);
  await reopenWithNewKey(dir);
  const { hosts } = await resolveCluster(clusterId);
  expect(await consoleAccount(clusterId, hosts)).toMatchObject({ password: 'Fixture-pass-1' });
});

test('interrupts the rolling restart and the start beside it, and resumes the restart', async () => {
  vi.spyOn(preflight, 'reviewResume').mockResolvedValue([]);
  const runId = await runOf('rolling-restart');
  expect((await reconcileRuns()).sort()).toEqual([runId, await runOf('start')].sort());
  expect(await getRunView(runId)).toMatchObject({ status: 'interrupted', canResume: true });
  // Without the hosts, Deck sees no node in service.
  const consent = { routine: true, accepted: ['OPERATE-OUTAGE'] };
  expect(await resumeOperation({ runId, consent }, await userNamed('admin'))).toEqual({
    state: 'started',
    runId,
  });
});

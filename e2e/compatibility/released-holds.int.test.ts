// @needs hosts=0 unzip
// The data directory of 0023e1b, which README.md describes. The tests share one copy, and those that change it come last.

import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { openIncidents } from '@/lib/alerts/incidents/queries';
import { resumeHeldRuns } from '@/lib/change-control/resume-held';
import { resumeOperation } from '@/lib/change-control/start';
import { storedReport } from '@/lib/cluster/compatibility/check';
import { reportFile } from '@/lib/cluster/compatibility/download';
import { featureState, featuresOf } from '@/lib/cluster/compatibility/features';
import { lastCompleteBackup } from '@/lib/operations/metadata-backup/store';
import { db } from '@/lib/platform/db/client';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { skipWait } from '@/lib/runs/skip-wait';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { outcome } from '@/lib/testing/outcome';
import { userNamed } from '@/lib/testing/released-access';
import { dirForFile } from '@/lib/testing/temp-dir';
import {
  blockFixtureHosts,
  expectEveryStepToLoad,
  expectNoRowLost,
  releaseOpener,
  storedText,
} from './open-release.ts';

vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));

const COMMIT = '0023e1b';

const dir = path.join(dirForFile('deck-released-'), COMMIT);
const openRelease = releaseOpener();
blockFixtureHosts();

const runThatIs = async (status: string): Promise<string> =>
  (await db().run.findFirstOrThrow({ where: { status } })).id;

let clusterId: string;
beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2027-01-04T19:15Z'), shouldAdvanceTime: true });
  await openRelease(COMMIT, dir);
  clusterId = (await db().cluster.findFirstOrThrow()).id;
});

test('keeps every row', () => expectNoRowLost(COMMIT, dir));

test('loads every stored step', expectEveryStepToLoad);

test('stores no secret in plain text', async () => {
  expect(/Scene-pass-1|PRIVATE KEY/.test(await storedText(dir))).toBe(false);
});

test('shows both open incidents', async () => {
  const { incidents } = await openIncidents();
  expect(incidents).toHaveLength(2);
  expect(
    incidents.find(({ alerts }) => alerts.some(({ subject }) => subject === 'computenode2')),
  ).toMatchObject({
    effect: { kind: 'none', reads: 'yes', writes: 'yes' },
  });
});

test('keeps the pinned restore point and the metadata backup', async () => {
  expect(await pointsOf({ clusterId })).toMatchObject([{ pinned: true, status: 'verified' }]);
  expect(await lastCompleteBackup(clusterId)).toMatchObject({ kind: 'manual', version: '3.00.2' });
});

test('reads the compatibility report, which disables no feature', async () => {
  const report = await storedReport(clusterId);
  expect(report?.queries?.roles.map(({ answered }) => answered)).toEqual(Array(5).fill(true));
  expect(featuresOf(report).filter((name) => featureState(report, name).state === 'disabled')).toEqual([]);
  expect(await reportFile(clusterId)).toContain('getClusterChunksStatus');
});

test('lets an administrator skip the wait that failed', async () => {
  const runId = await runThatIs('failed');
  const { waits = [] } = await getRunView(runId);
  expect(waits).toMatchObject([{ state: 'failed', what: { en: expect.stringContaining('dfs://o') } }]);
  await skipWait({ runId, waitId: waits[0]?.id ?? '', word: 'lab' }, await userNamed('lead'));
  expect((await getRunView(runId)).waits).toMatchObject([{ state: 'skipped', skippedBy: 'lead' }]);
});

test('holds the rolling restart until the freeze ends, and then resumes it', async () => {
  vi.spyOn(preflight, 'reviewResume').mockResolvedValue([]);
  const runId = await runThatIs('paused');
  expect(await reconcileRuns()).toEqual([]);
  await resumeHeldRuns();
  expect(await getRunView(runId)).toMatchObject({ status: 'paused', error: { code: 'RUN-HELD-BY-FREEZE' } });
  // Without the hosts, Deck sees no node in service.
  const consent = { routine: true, accepted: ['OPERATE-OUTAGE'] };
  const resume = async () => resumeOperation({ runId, consent }, await userNamed('lead'));
  expect(await outcome(resume())).toBe('CHANGE-FROZEN');
  vi.setSystemTime(Date.parse('2027-01-04T22:01Z'));
  expect(await resume()).toEqual({ state: 'started', runId });
});

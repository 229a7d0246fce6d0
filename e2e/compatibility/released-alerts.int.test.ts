// @needs hosts=0 unzip
// The data directory of 8390b43, which README.md describes. The tests share one copy, and those that change it come last.

import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { openSecrets } from '@/lib/alerts/channels/channel-secrets';
import { queueFollowUps } from '@/lib/alerts/delivery/follow-ups';
import { openIncidents } from '@/lib/alerts/incidents/queries';
import { storeEvents } from '@/lib/alerts/incidents/store';
import { listPatterns } from '@/lib/alerts/observe/logs/log-patterns';
import { listRules, rulesFor } from '@/lib/alerts/rules/rules';
import { listSilences } from '@/lib/alerts/rules/silences';
import { resumeOperation } from '@/lib/change-control/start';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { fullAccess } from '@/lib/core/access/access';
import { healthOf } from '@/lib/health/health';
import { db } from '@/lib/platform/db/client';
import { planSteps } from '@/lib/runs/plan-schema';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { remainingWork } from '@/lib/runs/resume';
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

const COMMIT = '8390b43';
const MOVE = 'cmyeh7g82000eg07dyslbb14r';

const dir = path.join(dirForFile('deck-released-'), COMMIT);
const openRelease = releaseOpener();
blockFixtureHosts();

let clusterId: string;
beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2027-01-02T13:50Z'), shouldAdvanceTime: true });
  await openRelease(COMMIT, dir);
  clusterId = (await db().cluster.findFirstOrThrow()).id;
});

test('keeps every row', () => expectNoRowLost(COMMIT, dir));

test('loads every stored step', expectEveryStepToLoad);

test('shows every run', async () => {
  const runs = await db().run.findMany();
  expect(runs.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['deploy', 'move-directory']));
  for (const { id, kind, status } of runs) expect(await getRunView(id)).toMatchObject({ kind, status });
});

test('keeps the open, the acknowledged and the silenced alert, and shows them in Health', async () => {
  expect(await db().alert.findMany({ where: { clearedAt: null }, orderBy: { raisedAt: 'asc' } })).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ rule: 'log-line', acknowledgedAt: null, withheld: false }),
      expect.objectContaining({ subject: 'computenode2', acknowledgedAt: expect.any(Date) }),
      expect.objectContaining({ subject: 'computenode3', acknowledgedAt: null, withheld: true }),
    ]),
  );
  const shown = JSON.stringify((await healthOf(clusterId)).entries);
  for (const text of ['Feed gap', 'computenode2', 'computenode3']) expect(shown).toContain(text);
  expect(await listSilences(fullAccess)).toMatchObject([
    { rule: 'node-down', subject: 'computenode3', reason: 'Memory swap' },
  ]);
});

test('gives each alert an incident with its acknowledgement, and queues nothing again', async () => {
  const alerts = await db().alert.findMany({ include: { incident: true } });
  for (const { incident, raisedAt, clearedAt, acknowledgedBy } of alerts)
    expect(incident).toMatchObject({
      openedAt: raisedAt,
      closedAt: clearedAt,
      isSettled: clearedAt !== null,
      acknowledgedBy,
    });
  expect((await openIncidents()).incidents).toHaveLength(alerts.filter(({ clearedAt }) => !clearedAt).length);
  const where = { event: { not: 'repeat' } };
  const before = await db().alertDelivery.count({ where });
  await storeEvents(clusterId, [], new Date());
  await queueFollowUps(new Date());
  expect(await db().alertDelivery.count({ where })).toBe(before);
});

test('keeps the changed rules, the cluster’s own limit and the log pattern', async () => {
  expect((await listRules()).filter(({ isStandard }) => !isStandard)).toMatchObject([
    { kind: 'node-down', forS: 5, clearS: 120 },
    { kind: 'no-leader', severity: 'warning' },
    { kind: 'stream-backlog', enabled: false, threshold: 500 },
  ]);
  expect(await rulesFor(clusterId)).toContainEqual(
    expect.objectContaining({ kind: 'stream-queue-full', threshold: 60 }),
  );
  expect(await listPatterns()).toContainEqual(
    expect.objectContaining({ text: 'feed gap [0-9]+', isRegex: true, enabled: true }),
  );
});

test('stores no secret in plain text, and decrypts them after the key is rotated', async () => {
  expect(/Scene-pass-1|Fixture-hook-1|PRIVATE KEY/.test(await storedText(dir))).toBe(false);
  await reopenWithNewKey(dir);
  const { hosts } = await resolveCluster(clusterId);
  expect(await consoleAccount(clusterId, hosts)).toMatchObject({ password: 'Scene-pass-1' });
  expect(openSecrets(await db().alertChannel.findFirstOrThrow()).url).toContain('Fixture-hook-1');
});

test('resumes the interrupted move, but only after the freeze', async () => {
  vi.spyOn(preflight, 'reviewResume').mockResolvedValue([]);
  await reconcileRuns();
  expect(await getRunView(MOVE)).toMatchObject({ status: 'interrupted', canResume: true });
  expect(planSteps((await remainingWork(MOVE)).plan).map(({ action }) => action)).toContain('move-directory');
  // Without the hosts, Deck sees no node in service.
  const consent = { accepted: ['OPERATE-OUTAGE'] };
  const resume = async () => resumeOperation({ runId: MOVE, consent }, await userNamed('lead'));
  await expect(resume()).rejects.toMatchObject({ code: 'CHANGE-FROZEN' });
  vi.setSystemTime(Date.parse('2027-01-02T16:05Z'));
  expect(await resume()).toEqual({ state: 'started', runId: MOVE });
});

// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { waitingWorkFindings } from '@/lib/operations/review/ended-work';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { cancelRun } from '@/lib/runs/cancel';
import { createRun } from '@/lib/runs/create';
import { registerPolicy } from '@/lib/runs/policy';
import { getRunView } from '@/lib/runs/queries';
import { monday, withStubbedRestart } from '@/lib/testing/change-control';
import { longSteps, registerLongActions } from '@/lib/testing/runs/long-actions';
import { ended, planOf } from '@/lib/testing/runs/plans';
import { processRequests } from './scheduler';
import { resumeOperation, reviewOperation, startFromPage } from './start';

const { scene, restart, stateOf } = withStubbedRestart();
beforeEach(() => {
  for (const { kind, policy } of Object.values(operations)) registerPolicy(kind, policy);
});

const planFor = (kind, steps) => ({ ...planOf({ steps }), kind, title: { en: `A ${kind}`, zh: kind } });
const run = (plan) => createRun({ clusterId: scene.clusterId, kind: plan.kind, plan, actor: scene.olga });

/** Returns a run that waits after its copy, and the request that resumes it tomorrow. */
async function paused(kind, args = {}) {
  const { world, clusterId, olga } = scene;
  registerLongActions(world);
  const [copy, ...rest] = longSteps('datanode1');
  const plan = {
    ...planFor(kind, []),
    stages: planOf({ steps: [{ ...copy, args }] }, { steps: rest }).stages,
  };
  plan.stages[0].awaitsUser = true;
  const { id: runId, status } = await ended(await run(plan));
  expect(status).toBe('paused');
  const { requestId } = await resumeOperation({ runId, startAt: monday('10:00', 1) }, olga);
  return { runId, request: { clusterId, id: requestId } };
}

test('a review names the paused run and the scheduled resume that it ends, and the start closes both', async () => {
  const { runId, request } = await paused('restart');
  const intent = { kind: 'restart', input: { clusterId: scene.clusterId } };
  const { findings } = await reviewOperation(intent, scene.otto);
  expect(findings).toMatchObject([{ rule: 'RUN-ENDS-WORK', severity: 'warning' }]);
  expect(findings[0].message.en).toMatch(/paused run “A restart”.*scheduled for 2027-01-05/);
  expect(await startFromPage(intent, { ask: true }, scene.otto)).toMatchObject({ state: 'held' });
  expect(await stateOf(request)).toBe('scheduled');

  await ended((await restart(scene.otto)).runId);
  expect(await stateOf(request)).toBe('blocked RUN-SUPERSEDED');
  expect(await getRunView(runId)).toMatchObject({ canResume: false, error: { code: 'RUN-SUPERSEDED' } });
  expect((await reviewOperation(intent, scene.otto)).findings).toEqual([]);
});

test('a review names a scheduled change whose plan it may outdate', async () => {
  const { requestId } = await restart(scene.olga, { startAt: monday('10:00', 1) });
  expect(await waitingWorkFindings(scene.clusterId, planFor('restart', []))).toEqual([]);
  expect(await waitingWorkFindings(scene.clusterId, planFor('setup', []))).toMatchObject([
    {
      rule: 'RUN-OUTDATES-REQUEST',
      seen: `request ${requestId}`,
      message: { en: expect.stringContaining('scheduled for 2027-01-05') },
    },
  ]);
});

test('the review of a stop names the requests that may start its nodes again', async () => {
  registerLongActions(scene.world);
  const { requestId: id } = await restart(scene.olga, { startAt: monday('10:00', 1) });
  const review = (kind) =>
    waitingWorkFindings(
      scene.clusterId,
      planFor(kind, [{ key: 'stop', action: 'once', args: { stops: ['a', 'b'] } }]),
    );
  const stored = (data) => db().changeRequest.update({ where: { id }, data });
  const restarting = (alias) => ({ summary: { nodes: [{ alias, restarts: true }] }, parameters: [] });
  const named = (text) => [
    { rule: 'RUN-STARTS-LATER', seen: `request ${id}`, message: { en: expect.stringMatching(text) } },
  ];

  await stored({ reviewed: restarting('b') });
  expect(await review('stop')).toMatchObject(named(/scheduled for 2027-01-05.* again: b\.$/));
  expect(await review('maintenance-enter')).toMatchObject([{ rule: 'RUN-OUTDATES-REQUEST' }]);
  await stored({ reviewed: restarting('c') });
  expect(await review('stop')).toEqual([]);
  await stored({ operation: 'start', state: 'pending', startAt: null, reviewed: { parameters: [] } });
  expect(await review('stop')).toMatchObject(named(/waits for approval.* again: a, b\.$/));
  await stored({ reviewed: { parameters: [['aliases', '["a","bb"]']] } });
  expect(await review('stop')).toMatchObject(named(/ again: a\.$/));
  await stored({ operation: 'backup' });
  expect(await review('stop')).toEqual([]);
});

const online = [{ key: 'replace', action: 'once', args: {} }];

test.each([
  ['move-directory', {}, 'licence', online, false],
  ['setup', {}, 'licence', online, false],
  ['setup', { licenceId: 'old' }, 'licence', online, true],
  ['upgrade', {}, 'licence', online, true],
  ['move-directory', {}, 'licence', longSteps('b'), true],
  ['move-directory', {}, 'configure', online, true],
  ['move-directory', {}, 'restart', longSteps('b'), false],
  ['upgrade', {}, 'start', online, false],
  ['upgrade', {}, 'offsite-copy', online, false],
])('%s %j, then %s: the review and the resume agree (%#)', async (kind, args, newer, steps, isEnded) => {
  const { runId, request } = await paused(kind, args);
  const plan = planFor(newer, steps);
  expect(await waitingWorkFindings(scene.clusterId, plan)).toHaveLength(Number(isEnded));
  await ended(await run(plan));
  expect((await getRunView(runId)).canResume).toBe(!isEnded);
  vi.setSystemTime(monday('10:00', 1));
  await processRequests();
  expect(await stateOf(request)).toBe(isEnded ? 'blocked RUN-SUPERSEDED' : 'started');
});

test('cancelling a paused run withdraws the request to resume it', async () => {
  const { runId, request } = await paused('restart');
  await cancelRun({ runId, actor: scene.otto });
  expect(await stateOf(request)).toBe('withdrawn');
});

test('the rest of an ended rolling restart is offered until it is cancelled', async () => {
  const { runId } = await paused('rolling-restart');
  await ended(await run(planFor('configure', online)));
  const exits = async () => (await recordedState(scene.clusterId)).unfinished.map((open) => open.exits);
  expect(await exits()).toEqual([
    { repeat: { operation: 'rolling-restart', input: { aliases: ['datanode1'] } } },
  ]);
  await cancelRun({ runId, actor: scene.olga });
  expect(await exits()).toEqual([]);
});

// @needs hosts=0

import { expect, onTestFinished, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { understood } from '@/lib/protocols/dolphindb/cannot-tell';
import { fromServerText } from '@/lib/protocols/dolphindb/errors';
import { outcome } from '@/lib/testing/outcome';
import { withEngine } from '@/lib/testing/runs/engine';
import { anna, ended, type FakeWorld, planOf, until, untilStopped } from '@/lib/testing/runs/plans';
import type { ActionContext, Wait } from './action';
import { cancelRun } from './cancel';
import { createRun } from './create';
import { pauseOnce } from './pause-run';
import * as queries from './queries';
import { getRunView } from './queries';
import { resumeRun } from './resume';
import { skipWait } from './skip-wait';
import type { RunView, WaitView } from './view';
import { skippable } from './wait';
import { waiversOf } from './waivers';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

const waitFor = (name: string, spansSteps = false): Wait => ({
  name,
  spansSteps,
  what: { en: name, zh: name },
  risk: { en: 'Rows can be lost.', zh: '数据可能丢失。' },
});

/** Like a call that hangs, it ignores its signal. */
const hangs = (wait: Wait) => async (ctx: ActionContext) => {
  await skippable(ctx, wait, (waiting) => {
    waiting.log(`${ctx.step.key} saw planted-secret-2`);
    return new Promise(() => undefined);
  });
};

const late = () =>
  Promise.reject(new AppError('ROLLING-GATE', { en: 'Late.', zh: '超时。', seen: '3 left' }));

function start(timeoutMs = 60_000): Promise<string> {
  const plan = planOf({ steps: [{ key: 'a', timeoutMs }] }, { steps: [{ key: 'b' }] });
  return createRun({ clusterId, kind: 'deploy', plan, actor: anna });
}

const open = ({ waits = [] }: RunView): WaitView | undefined =>
  waits.find(({ state, seen }) => state !== 'skipped' && seen);

const waitIn = (runId: string, step: string): Promise<WaitView> =>
  until(async () => {
    const wait = open(await getRunView(runId));
    return wait?.seen?.en.startsWith(step) && wait;
  }, `the wait of ${step}`);

async function skip(runId: string, wait: WaitView | undefined, word?: string): Promise<void> {
  const { clusterName } = await getRunView(runId);
  await skipWait({ runId, waitId: wait?.id ?? '', word: word ?? clusterName }, anna);
}

async function resumed(runId: string): Promise<RunView> {
  await resumeRun({ runId, actor: anna });
  return ended(runId);
}

test('a typed confirmation ends one wait, is audited with its risk, and leaves a warning', async () => {
  for (const key of ['a', 'b']) world.behaviours.set(key, hangs(waitFor('replicas')));
  const runId = await start();
  const first = await waitIn(runId, 'a');
  expect(JSON.stringify(first)).not.toContain('planted-secret');
  expect(await outcome(skip(runId, first, 'yes'))).toBe('RUN-WAIT-UNCONFIRMED');
  expect(world.effects).toEqual([]);
  await skip(runId, first);
  const second = await waitIn(runId, 'b');
  expect(await outcome(skip(runId, first))).toBe('RUN-WAIT-OVER');
  expect(world.effects).toEqual(['a']);
  await skip(runId, second);
  expect(await ended(runId)).toMatchObject({
    status: 'succeeded',
    warning: {
      code: 'RUN-WAIT-SKIPPED',
      text: { en: expect.stringContaining('anna chose to continue without waiting for replicas.') },
    },
    waits: [{ state: 'skipped' }, { state: 'skipped' }],
  });
  const audit = await db().auditEntry.findMany({
    where: { action: 'run.skip-wait', objectId: clusterId },
    orderBy: { id: 'asc' },
  });
  expect(audit.map((entry) => entry.outcome)).toEqual(['refused', 'ok', 'ok']);
  expect(audit[1]?.details).toMatchObject({ runId, risk: first.risk, seen: first.seen });
});

test('one confirmation covers a wait that a later step repeats', async () => {
  for (const key of ['a', 'b']) world.behaviours.set(key, hangs(waitFor('gate', true)));
  const runId = await start();
  await skip(runId, await waitIn(runId, 'a'));
  expect((await ended(runId)).status).toBe('succeeded');
});

test('waits that gave up fail every resume until each is skipped', async () => {
  world.behaviours.set('a', async (ctx) => {
    for (const name of ['one', 'two']) await skippable(ctx, waitFor(name), late);
  });
  const runId = await start();
  await ended(runId);
  const again = await resumed(runId);
  expect(again.waits).toMatchObject([{ state: 'failed', what: { en: 'one' }, seen: { en: '3 left' } }]);
  await skip(runId, open(again));
  expect(await getRunView(runId)).toMatchObject({ status: 'failed', waits: [{ state: 'skipped' }] });
  const next = open(await resumed(runId));
  expect(next?.what.en).toBe('two');
  await skip(runId, next);
  expect((await resumed(runId)).status).toBe('succeeded');
});

test('a wait that outlasts its step can be skipped afterwards', async () => {
  world.behaviours.set('a', hangs(waitFor('replicas')));
  const runId = await start(50);
  expect((await ended(runId)).error?.code).toBe('RUN-STEP-DEADLINE');
  const hasFailed = async () => open(await getRunView(runId))?.state === 'failed';
  await until(hasFailed, 'the failed wait');
  await skip(runId, open(await getRunView(runId)));
  expect((await getRunView(runId)).waits).toMatchObject([{ state: 'skipped' }]);
});

test('a run that is cancelled and resumed waits again', async () => {
  world.behaviours.set('a', async (ctx) => {
    await hangs(waitFor('replicas'))(ctx);
    await untilStopped(ctx.signal);
  });
  const runId = await start();
  await skip(runId, await waitIn(runId, 'a'));
  await cancelRun({ runId, actor: anna });
  await ended(runId);
  await resumeRun({ runId, actor: anna });
  expect((await waitIn(runId, 'a')).state).toBe('waiting');
  await cancelRun({ runId, actor: anna });
  expect(open(await ended(runId))).toBeUndefined();
});

const replicas: Wait = { ...waitFor('replicas'), checks: ['replicas'] };
const rejection = (text: string) =>
  understood('getClusterChunksStatus', Promise.reject(fromServerText(text, [])));
const asks = (wait: Wait, text: string) => async (ctx: ActionContext) => {
  await skippable(ctx, wait, () => rejection(text));
};
const waive = (version = '') =>
  db().checkWaiver.create({ data: { clusterId, check: 'replicas', version, createdBy: 'anna' } });

test('one skip of a wait that cannot tell covers that check for the whole run, and for no other', async () => {
  for (const key of ['a', 'b']) world.behaviours.set(key, asks(replicas, 'Syntax Error: odd'));
  const runId = await start();
  const wait = open(await ended(runId));
  expect(wait).toMatchObject({
    check: 'replicas',
    seen: { en: 'getClusterChunksStatus: Syntax Error: odd' },
  });
  await skip(runId, wait);
  expect(await resumed(runId)).toMatchObject({ status: 'succeeded' });
  expect(await waiversOf({ clusterId })).toEqual(new Set());
});

test.each([
  ['"cannot tell"', 'succeeded', replicas, 'Syntax Error: odd', ''],
  ['a fault', 'failed', replicas, 'No space left on device', ''],
  ['a node that is not ready', 'failed', replicas, '<DataNodeNotReady>', ''],
  ['a wait that names no check', 'failed', waitFor('deletion'), 'Syntax Error: odd', ''],
  ['another server version', 'failed', replicas, 'Syntax Error: odd', '2.00.9'],
])('with a waiver, %s leaves the run %s', async (_, status, wait, text, version) => {
  await waive(version);
  world.behaviours.set('a', asks(wait, text));
  expect(await ended(await start())).toMatchObject({ status });
});

test('a step that has no evidence pauses the run once', async () => {
  const reason = new AppError('ROLLING-UNCHECKED', { en: 'No evidence.', zh: '没有依据。' });
  world.behaviours.set('a', ({ runId }) => pauseOnce(runId, 'a', reason));
  const runId = await start();
  expect(await ended(runId)).toMatchObject({ status: 'paused', error: { code: 'ROLLING-UNCHECKED' } });
  expect(world.effects).toEqual([]);
  expect(await resumed(runId)).toMatchObject({ status: 'succeeded' });
});

test('a failed step’s remedy says to wait while the step beside it still runs', async () => {
  const remedy = { en: 'Roll back.', zh: '请回退。' };
  world.behaviours.set('a', () =>
    Promise.reject(new AppError('START-CRASHED', { en: 'Crashed.', zh: '', remedy })),
  );
  world.behaviours.set('b', ({ signal }) => untilStopped(signal));
  const plan = planOf({ parallelism: 2, steps: [{ key: 'a' }, { key: 'b' }] });
  const runId = await createRun({ clusterId, kind: 'deploy', plan, actor: anna });
  const remedyIn = ({ stages }: RunView) => stages[0]?.steps[0]?.error?.remedy?.en;
  expect(await until(async () => remedyIn(await getRunView(runId)), 'the failure')).toMatch(
    /First wait until it has ended, or cancel it\. Roll back\./,
  );
  await cancelRun({ runId, actor: anna });
  expect(remedyIn(await ended(runId))).toBe('Roll back.');
});

test('a wait that ends while it is being skipped is not recorded as skipped', async () => {
  world.behaviours.set('a', hangs(waitFor('replicas')));
  const runId = await start();
  const { id: waitId } = await waitIn(runId, 'a');
  const view = await getRunView(runId);
  await cancelRun({ runId, actor: anna });
  await ended(runId);
  const stale = vi.spyOn(queries, 'getRunView').mockResolvedValueOnce(view);
  onTestFinished(() => stale.mockRestore());
  expect(await outcome(skipWait({ runId, waitId, word: view.clusterName }, anna))).toBe('RUN-WAIT-OVER');
  expect((await getRunView(runId)).waits ?? []).not.toContainEqual(
    expect.objectContaining({ state: 'skipped' }),
  );
});

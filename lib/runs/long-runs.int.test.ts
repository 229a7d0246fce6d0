// @needs hosts=0
import { describe, expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { outcome } from '@/lib/testing/outcome';
import { withEngine } from '@/lib/testing/runs/engine';
import { longSteps, registerLongActions } from '@/lib/testing/runs/long-actions';
import {
  anna,
  ended,
  type FakeWorld,
  fakeDeps,
  gate,
  planOf,
  states,
  untilStopped,
} from '@/lib/testing/runs/plans';
import { abandonRun } from './abandon';
import { startEngine } from './boot';
import { createRun } from './create';
import { readLog } from './log-reader';
import { requestPause } from './pause-request';
import { getRunView } from './queries';
import { resumeRun } from './resume';
import { stopEngine } from './shutdown';
import { registerNodeObserver } from './watch';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
  registerLongActions(world);
  registerNodeObserver(async () => undefined);
});

const create = (kind, plan) => createRun({ clusterId, kind, plan: { ...plan, kind }, actor: anna });
const long = (...aliases) => create('move-directory', planOf({ steps: longSteps(...aliases) }));
const start = () =>
  create('start', planOf({ steps: [{ key: 'start x', action: 'starting', args: { starts: ['x'] } }] }));
const logged = (runId, text) =>
  expect.poll(async () => (await readLog(runId, {})).map((line) => line.text).join()).toContain(text);

/** Holds a step once it has begun. */
function hold(key) {
  const begun = gate();
  const held = gate();
  world.behaviours.set(key, ({ signal }) => {
    begun.open();
    return Promise.race([held.opened, untilStopped(signal)]);
  });
  return { begun: begun.opened, open: held.open };
}

describe('a start beside a long run', () => {
  test('ends while the copy goes on, and nothing else may begin', async () => {
    const copy = hold('copy');
    const runId = await long('a');
    await copy.begun;
    for (const kind of ['restart', 'maintenance-leave', 'table-backup'])
      expect(await outcome(create(kind, planOf({ steps: [{ key: 'x' }] })))).toBe('RUN-ACTIVE');
    expect((await ended(await start())).status).toBe('succeeded');
    copy.open();
    expect((await ended(runId)).status).toBe('succeeded');
  });

  test('keeps the run from stopping a node until it has ended', async () => {
    const copy = hold('copy');
    const starting = hold('start x');
    const runId = await long('a');
    await copy.begun;
    await start();
    await starting.begun;
    expect(await outcome(start())).toBe('RUN-ACTIVE');
    copy.open();
    await logged(runId, 'waiting for another run');
    starting.open();
    await ended(runId);
    expect(world.effects).toEqual(['copy', 'start x', 'stop a', 'start a']);
  });

  test('waits for a step that is stopping a node', async () => {
    const stop = hold('stop a');
    const runId = await long('a');
    await stop.begun;
    await logged(await start(), 'waiting for another run');
    stop.open();
    await ended(runId);
    expect(world.effects).toEqual(['copy', 'stop a', 'start x', 'start a']);
  });

  test('gives its node a new process without failing the run', async () => {
    let process = 'old';
    registerNodeObserver(async () => ({
      running: new Map([
        ['x', process],
        ['a', 'a'],
        ['b', 'b'],
      ]),
      unknown: new Set(),
    }));
    const steps = longSteps('a', 'b').toSpliced(3, 0, { key: 'wait', action: 'copy', args: {} });
    const wait = hold('wait');
    const runId = await create('rolling-restart', planOf({ steps }));
    await wait.begun;
    process = 'new';
    await ended(await start());
    wait.open();
    expect((await ended(runId)).error).toBeUndefined();
  });

  test.each([
    ['while it ran', 'done'],
    ['while it was paused', 'done'],
    ['after it failed', 'RUN-SUPERSEDED'],
  ])('%s decides whether a strict run can be resumed: %s', async (when, result) => {
    const copy = hold('copy');
    world.behaviours.set('stop a', () => Promise.reject(new Error('no')));
    const runId = await create('upgrade', planOf({ steps: longSteps('a') }));
    await copy.begun;
    if (when === 'while it ran') await ended(await start());
    if (when === 'while it was paused') await requestPause({ runId, request: 'pause', actor: anna });
    else copy.open();
    await ended(runId);
    if (when !== 'while it ran') await ended(await start());
    world.behaviours.clear();
    expect(await outcome(resumeRun({ runId, actor: anna }))).toBe(result);
  });

  test('is refused beside a short run, and keeps a long run out', async () => {
    const step = hold('stop a');
    const runId = await create('restart', planOf({ steps: longSteps('a').slice(1) }));
    expect(await outcome(start())).toBe('RUN-ACTIVE');
    step.open();
    await ended(runId);
    hold('start x');
    await start();
    expect(await outcome(long('a'))).toBe('RUN-ACTIVE');
  });
});

describe('a pause', () => {
  test('cuts a copy short, and a resume continues it', async () => {
    const copy = hold('copy');
    const runId = await long('a');
    await copy.begun;
    await requestPause({ runId, request: 'pause', actor: anna });
    const paused = await ended(runId);
    expect([paused.status, paused.error, states(paused).copy]).toEqual(['paused', undefined, 'pending']);
    copy.open();
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('succeeded');
  });

  test('waits until the stopped node is back', async () => {
    const stop = hold('stop a');
    const steps = longSteps('a', 'b').toSpliced(3, 0, { key: 'wait', action: 'copy', args: {} });
    const runId = await create('rolling-restart', planOf({ steps }));
    await stop.begun;
    await requestPause({ runId, request: 'pause', actor: anna });
    stop.open();
    expect((await ended(runId)).status).toBe('paused');
    expect(world.effects).toEqual(['copy', 'stop a', 'start a']);
  });

  test('for the go-ahead comes once, and the copy catches up before the stop', async () => {
    const [copy, ...rest] = longSteps('a');
    const plan = planOf({ steps: [copy] }, { steps: rest });
    plan.stages[0].awaitsUser = true;
    const runId = await create('move-directory', plan);
    expect(await ended(runId)).toMatchObject({ status: 'paused', error: { code: 'RUN-AWAITS-GO-AHEAD' } });
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('succeeded');
    expect(world.effects).toEqual(['copy', 'copy', 'stop a', 'start a']);
  });
});

describe('a lost connection', () => {
  const lost = () => new AppError('SSH-LOST', { en: 'lost', zh: '中断' });

  async function dropOnce(action, { uptime = 9999, refusals = 1, reconnectMs = 60_000 } = {}) {
    const made = [];
    await stopEngine();
    await startEngine({
      ...fakeDeps,
      reconnectMs,
      async connectHost() {
        if (made.length > 0 && refusals-- > 0) throw new AppError('SSH-UNREACHABLE', { en: 'no', zh: '无' });
        made.push({
          alive: true,
          address: 'h',
          close() {},
          exec: async () => ({ stdout: `BOOTED ${uptime} id` }),
        });
        return made.at(-1);
      },
    });
    world.behaviours.set('step', async (ctx) => {
      await ctx.connect('h');
      if (made.length > 1) return;
      made[0].alive = false;
      throw lost();
    });
    const view = await ended(
      await create('setup', planOf({ steps: [{ key: 'step', action, hostId: 'h' }] })),
    );
    return view.error?.code ?? view.status;
  }

  test.each(['repeatable', 'copy', 'starting'])('repeats a step of the kind %s', async (action) => {
    expect(await dropOnce(action)).toBe('succeeded');
  });
  test('fails a step that is not safe to repeat', async () => {
    expect(await dropOnce('once')).toBe('SSH-LOST');
  });
  test('fails the step if the host has rebooted', async () => {
    expect(await dropOnce('repeatable', { uptime: 0 })).toBe('SSH-LOST');
  });
  test('fails the step if the host stays away', async () => {
    expect(await dropOnce('repeatable', { refusals: Infinity, reconnectMs: 100 })).toBe('SSH-LOST');
  });
});

test('a run leaves out a stage whose data is damaged, does the rest, and names that stage', async () => {
  const plan = planOf({ steps: [{ key: 'copy 1' }, { key: 'load 1' }] }, { steps: [{ key: 'load 2' }] });
  for (const stage of plan.stages) stage.leaveOutOn = ['RESTORE-POINT-DAMAGED'];
  world.behaviours.set('copy 1', () =>
    Promise.reject(new AppError('RESTORE-POINT-DAMAGED', { en: 'Damaged.', zh: '已损坏。' })),
  );
  const view = await ended(await create('recover-controller', plan));
  expect(world.effects).toEqual(['load 2']);
  expect(view).toMatchObject({ status: 'succeeded', warning: { code: 'RESTORE-POINT-DAMAGED' } });
  expect(view.warning?.text.en).toContain('left out “Stage 1”, and did the rest');
});

test('an abandoned run keeps its status, and can still be resumed', async () => {
  world.behaviours.set('stop a', () => Promise.reject(new Error('no')));
  const runId = await long('a');
  expect((await ended(runId)).canAbandon).toBe(true);
  await abandonRun({ runId, actor: anna });
  expect(await getRunView(runId)).toMatchObject({ status: 'failed', canAbandon: false, canResume: true });
  world.behaviours.clear();
  await resumeRun({ runId, actor: anna });
  expect((await ended(runId)).status).toBe('succeeded');
  expect(await outcome(abandonRun({ runId, actor: anna }))).toBe('RUN-NOT-ABANDONABLE');
});

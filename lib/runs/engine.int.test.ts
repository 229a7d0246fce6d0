// @needs hosts=0
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import {
  anna,
  ended,
  type FakeWorld,
  fakeDeps,
  gate,
  planOf,
  states,
  until,
  untilStopped,
} from '@/lib/testing/runs/plans';
import { startEngine } from './boot';
import { onRunEvent } from './events';
import { readLog } from './log-reader';
import { getRunPlan, getRunView, listRuns } from './queries';
import { registerAction } from './registry';
import { resumeRun } from './resume';
import { stopEngine } from './shutdown';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

const create = (plan = planOf({ steps: [{ key: 'a' }] })) => startRun(plan, clusterId);

test('steps are not announced as changes of the run, and its plan is shared only while it executes', async () => {
  const hold = gate();
  const begun = gate();
  world.behaviours.set('a', () => {
    begun.open();
    return hold.opened;
  });
  const runId = await create();
  await begun.opened;
  const events: string[] = [];
  const end = onRunEvent(runId, ({ what }) => what !== 'log' && events.push(what));
  const plan = await getRunPlan(runId);
  expect(await getRunPlan(runId)).toBe(plan);
  hold.open();
  await expect.poll(() => events).toEqual(['step', 'changed']);
  end();
  expect(await getRunPlan(runId)).not.toBe(plan);
  expect(await getRunPlan(runId)).toEqual(plan);
});

describe('one active run per cluster', () => {
  test('only one of many concurrent creates succeeds; the others get an error naming the active run and its user', async () => {
    const hold = gate();
    world.behaviours.set('a', () => hold.opened);
    const results = await Promise.allSettled(Array.from({ length: 8 }, () => create()));
    hold.open();
    const won = results.filter((r) => r.status === 'fulfilled');
    const lost = results.flatMap((r) => (r.status === 'rejected' ? [r.reason as AppError] : []));
    expect(won).toHaveLength(1);
    expect(lost.map((e) => e.code)).toEqual(Array(7).fill('RUN-ACTIVE'));
    expect(lost[0]?.text.en).toContain('"Deploy", started by anna');
    await ended((won[0] as PromiseFulfilledResult<string>).value);
    expect(
      await db().auditEntry.count({
        where: { objectId: clusterId, action: 'run.create', outcome: 'refused' },
      }),
    ).toBe(7);
    expect(await db().run.count({ where: { clusterId } })).toBe(1);
  });

  test('runs on two clusters execute concurrently', async () => {
    const both = gate();
    const other = await newCluster();
    let running = 0;
    world.behaviours.set('a', async () => {
      if (++running === 2) both.open();
      await both.opened;
    });
    const ids = [await create(), await startRun(planOf({ steps: [{ key: 'a' }] }), other)];
    for (const id of ids) expect((await ended(id)).status).toBe('succeeded');
  });
});

describe('a plan', () => {
  test('applied twice changes nothing the second time: every step is skipped', async () => {
    const plan = planOf(
      { parallelism: 3, steps: [{ key: 'a' }, { key: 'b' }, { key: 'c' }] },
      { steps: [{ key: 'd' }] },
    );
    expect((await ended(await create(plan))).status).toBe('succeeded');
    const second = await ended(await create(plan));
    expect(states(second)).toEqual({ a: 'skipped', b: 'skipped', c: 'skipped', d: 'skipped' });
    expect(second.status).toBe('succeeded');
    expect(world.effects).toHaveLength(4);
    expect((await readLog(second.id)).map(({ text }) => text)).toEqual([
      'started',
      'skipped 4 steps that were already done',
    ]);
  });

  test('starts a stage only after the previous one has finished, and respects the parallelism limit', async () => {
    let now = 0;
    let max = 0;
    const keys = ['a', 'b', 'c', 'd', 'e'];
    for (const key of keys) {
      world.behaviours.set(key, async () => {
        max = Math.max(max, ++now);
        await expect.poll(() => max).toBeGreaterThan(1);
        // Leave time for a third to start, which must not happen.
        await new Promise((resolve) => setTimeout(resolve, 20));
        now--;
      });
    }
    world.behaviours.set('last', async () => expect(world.effects).toHaveLength(5));
    const view = await ended(
      await create(
        planOf({ parallelism: 2, steps: keys.map((key) => ({ key })) }, { steps: [{ key: 'last' }] }),
      ),
    );
    expect([view.status, max]).toEqual(['succeeded', 2]);
  });

  test('with an unknown action, invalid arguments or a duplicate key is rejected before it is stored', async () => {
    registerAction({
      name: 'strict',
      args: z.object({ path: z.string() }),
      describe: () => ({ commands: [] }),
      apply: async () => {},
    });
    const code = (plan: ReturnType<typeof planOf>) => outcome(create(plan));
    expect(await code(planOf({ steps: [{ key: 'a', action: 'none' }] }))).toBe('RUN-UNKNOWN-ACTION');
    expect(await code(planOf({ steps: [{ key: 'a', action: 'strict' }] }))).toBe('RUN-BAD-ARGS');
    expect(await code(planOf({ steps: [{ key: 'a' }, { key: 'a' }] }))).toBe('RUN-PLAN');
    expect(await db().run.count({ where: { clusterId } })).toBe(0);
  });
});

describe('a failure', () => {
  test('lets running steps finish, starts no new ones, and leaves the run resumable', async () => {
    const failed = gate();
    let broken = true;
    world.behaviours.set('bad', async () => {
      if (broken) failed.open();
      if (broken)
        throw new AppError('X-PORT', {
          en: 'Port 8848 is taken.',
          zh: '端口 8848 已被占用。',
          seen: 'nginx',
        });
    });
    world.behaviours.set('slow', async () => {
      await failed.opened;
      await until(
        async () => (await db().runStep.count({ where: { key: 'bad', status: 'failed' } })) > 0,
        'stored failure',
      );
    });
    const steps = [{ key: 'bad' }, { key: 'slow' }, { key: 'never' }];
    const id = await create(planOf({ parallelism: 2, steps }, { steps: [{ key: 'later' }] }));
    const view = await ended(id);
    expect(states(view)).toEqual({ bad: 'failed', slow: 'succeeded', never: 'pending', later: 'pending' });
    expect([view.status, view.error?.code, view.error?.seen, view.canResume]).toEqual([
      'failed',
      'X-PORT',
      'nginx',
      true,
    ]);

    broken = false;
    world.checks = [];
    await resumeRun({ runId: id, actor: anna });
    const again = await ended(id);
    expect(states(again)).toEqual({
      bad: 'succeeded',
      slow: 'succeeded',
      never: 'succeeded',
      later: 'succeeded',
    });
    expect([again.attempt, again.error, world.checks.includes('slow')]).toEqual([2, undefined, false]);
  });

  test('to read a host’s credentials fails the run with that error', async () => {
    await startEngine({
      ...fakeDeps,
      targetFor: () => Promise.reject(new AppError('SECRET-UNREADABLE', { en: 'no', zh: '否' })),
    });
    const view = await ended(await create(planOf({ steps: [{ key: 'a', hostId: 'h1' }] })));
    expect([view.status, view.error?.code, states(view).a]).toEqual([
      'failed',
      'SECRET-UNREADABLE',
      'pending',
    ]);
  });

  test('that is unexpected is reported with an UNEXPECTED code and hides the internal message', async () => {
    world.behaviours.set('a', () => Promise.reject(new TypeError('secret internals')));
    const view = await ended(await create());
    expect(view.error?.code).toMatch(/^UNEXPECTED-/);
    expect(JSON.stringify(view)).not.toContain('secret internals');
  });
});

describe('many steps finishing at once', () => {
  test('lose no status update: every step and the run are recorded as succeeded', async () => {
    const all = gate();
    let waiting = 0;
    const keys = Array.from({ length: 60 }, (_, n) => `s${n}`);
    for (const key of keys) {
      world.behaviours.set(key, () => {
        if (++waiting === keys.length) all.open();
        return all.opened;
      });
    }
    const view = await ended(await create(planOf({ parallelism: 60, steps: keys.map((key) => ({ key })) })));
    expect(new Set(Object.values(states(view)))).toEqual(new Set(['succeeded']));
    expect([view.done, view.total, view.status]).toEqual([60, 60, 'succeeded']);
    expect((await listRuns({ clusterId }))[0]).toMatchObject({ done: 60, total: 60 });
  });
});

describe('shutdown', () => {
  test('marks a running run as interrupted and saves its log; the run can be resumed after a restart', async () => {
    const begun = gate();
    let blocked = true;
    world.behaviours.set('b', ({ signal, log }) => {
      log('half way');
      begun.open();
      return blocked ? untilStopped(signal) : Promise.resolve();
    });
    const id = await create(planOf({ steps: [{ key: 'a' }, { key: 'b' }, { key: 'c' }] }));
    await begun.opened;
    await stopEngine();
    const view = await getRunView(id);
    expect([view.status, states(view)]).toEqual([
      'interrupted',
      { a: 'succeeded', b: 'interrupted', c: 'pending' },
    ]);
    expect(await db().runLog.count({ where: { runId: id, text: 'half way' } })).toBe(1);
    blocked = false;
    await startEngine(fakeDeps);
    await resumeRun({ runId: id, actor: anna });
    expect((await ended(id)).status).toBe('succeeded');
    expect(world.effects).toEqual(['a', 'b', 'c']);
  });
});

// @needs hosts=0
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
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
import { cancelRun } from './cancel';
import { registerPolicy } from './policy';
import { getRunView } from './queries';
import { registerAction } from './registry';
import { resumeRun } from './resume';
import { stopEngine } from './shutdown';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

const failing = () => Promise.reject(new AppError('X', { en: 'x', zh: 'x' }));
const create = (plan = planOf({ steps: [{ key: 'a' }] })) => startRun(plan, clusterId);

describe('a step deadline', () => {
  test('aborts the step with RUN-STEP-DEADLINE, or with the action’s own error if it throws one', async () => {
    world.behaviours.set('plain', ({ signal }) => untilStopped(signal));
    world.behaviours.set('knows', ({ signal }) =>
      untilStopped(signal).catch(() => Promise.reject(new AppError('X-WAIT', { en: 'w', zh: 'w' }))),
    );
    const plan = planOf({
      parallelism: 2,
      steps: [
        { key: 'plain', timeoutMs: 50 },
        { key: 'knows', timeoutMs: 50 },
      ],
    });
    const steps = (await ended(await create(plan))).stages[0]?.steps;
    expect(steps?.map((step) => step.error?.code)).toEqual(['RUN-STEP-DEADLINE', 'X-WAIT']);
  });

  test('fails a step that ignores the abort signal, and the step stays failed if it finishes later', async () => {
    const late = gate();
    world.behaviours.set('deaf', () => late.opened);
    const id = await create(planOf({ steps: [{ key: 'deaf', timeoutMs: 50 }] }));
    const view = await ended(id);
    late.open();
    await until(async () => world.effects.includes('deaf'), 'late effect');
    expect([view.status, view.error?.code]).toEqual(['failed', 'RUN-STEP-DEADLINE']);
    expect(states(await getRunView(id))).toEqual({ deaf: 'failed' });
  });
});

describe('cancel', () => {
  test('cancels running steps, even one that ignores the abort signal, and all pending steps', async () => {
    const begun = gate();
    world.behaviours.set('listens', ({ signal }) => untilStopped(signal));
    world.behaviours.set('deaf', () => {
      begun.open();
      return new Promise(() => {});
    });
    const id = await create(
      planOf(
        { parallelism: 2, steps: [{ key: 'listens' }, { key: 'deaf' }, { key: 'next' }] },
        { steps: [{ key: 'later' }] },
      ),
    );
    await begun.opened;
    await cancelRun({ runId: id, actor: { userName: 'bob' } });
    const view = await ended(id);
    expect(states(view)).toEqual({
      listens: 'cancelled',
      deaf: 'cancelled',
      next: 'cancelled',
      later: 'cancelled',
    });
    expect([view.status, view.cancelRequestedBy, view.canCancel, view.canResume]).toEqual([
      'cancelled',
      'bob',
      false,
      true,
    ]);
    const actions = (
      await db().auditEntry.findMany({ where: { objectId: clusterId }, orderBy: { id: 'asc' } })
    ).map((row) => [row.action, row.userName]);
    expect(actions).toEqual([
      ['run.create', 'anna'],
      ['run.cancel', 'bob'],
      ['run.cancelled', 'anna'],
    ]);
  });

  test('keeps a queued run from starting', async () => {
    await stopEngine();
    const id = await create();
    await cancelRun({ runId: id, actor: anna });
    await startEngine(fakeDeps);
    expect([(await getRunView(id)).status, states(await getRunView(id)).a, world.effects]).toEqual([
      'cancelled',
      'cancelled',
      [],
    ]);
    await expect(cancelRun({ runId: id, actor: anna })).rejects.toMatchObject({ code: 'RUN-NOT-ACTIVE' });
  });

  test('leaves the run cancelled even if its last step succeeds after the request', async () => {
    const hold = gate();
    const begun = gate();
    world.behaviours.set('a', () => {
      begun.open();
      return hold.opened;
    });
    const id = await create();
    await begun.opened;
    await cancelRun({ runId: id, actor: anna });
    hold.open();
    const view = await ended(id);
    expect([view.status, states(view).a]).toEqual(['cancelled', 'succeeded']);
    await resumeRun({ runId: id, actor: anna });
    expect((await ended(id)).status).toBe('succeeded');
    expect(world.effects).toEqual(['a']);
  });
});

describe('resume', () => {
  test('is rejected for a run that succeeded or was superseded by a newer run', async () => {
    world.behaviours.set('a', failing);
    const old = await create();
    await ended(old);
    const newer = await create(planOf({ steps: [{ key: 'b' }] }));
    await ended(newer);
    expect(await outcome(resumeRun({ runId: newer, actor: anna }))).toBe('RUN-NOT-RESUMABLE');
    await expect(resumeRun({ runId: old, actor: anna })).rejects.toMatchObject({ code: 'RUN-SUPERSEDED' });
    expect((await getRunView(old)).canResume).toBe(false);
  });

  test('is allowed after an intervening cluster start, and repeats earlier steps unless they were committed', async () => {
    registerPolicy('start', { effect: 'start-stop', resumeAfter: [] });
    registerPolicy('setup', { effect: 'change', resumeAfter: ['start-stop'] });
    registerAction({
      name: 'record',
      effects: () => ({ commits: true }),
      args: z.object({ since: z.string() }),
      withPlanTime: (args, since) => ({ ...args, since }),
      describe: () => ({ commands: [] }),
      apply: async ({ step }, { since }) => void world.effects.push(`${step.key} since ${since > '2000'}`),
    });
    const change = planOf(
      { steps: [{ key: 'stop' }] },
      { steps: [{ key: 'files' }] },
      { steps: [{ key: 'record', action: 'record', args: { since: '1999' } }] },
      { steps: [{ key: 'nodes' }] },
    );
    const start = async () => ended(await startRun(planOf({ steps: [{ key: 'x' }] }), clusterId, 'start'));
    world.behaviours.set('files', failing);
    world.behaviours.set('nodes', failing);
    const id = await startRun(change, clusterId, 'setup');
    await ended(id);
    await start();
    // The start has undone it.
    world.effects = [];
    expect((await getRunView(id)).canResume).toBe(true);
    world.behaviours.delete('files');
    await resumeRun({ runId: id, actor: anna });
    expect((await ended(id)).status).toBe('failed');
    expect(world.effects).toEqual(['stop', 'files', 'record since true']);
    await start();
    world.effects = [];
    world.behaviours.delete('nodes');
    await resumeRun({ runId: id, actor: anna });
    expect((await ended(id)).status).toBe('succeeded');
    expect(world.effects).toEqual(['nodes']);
  });

  test('queues the run only once when two requests arrive concurrently', async () => {
    let fail = true;
    world.behaviours.set('a', () => (fail ? failing() : Promise.resolve()));
    const id = await create();
    await ended(id);
    fail = false;
    const both = await Promise.allSettled([
      resumeRun({ runId: id, actor: anna }),
      resumeRun({ runId: id, actor: anna }),
    ]);
    expect(both.map((r) => r.status).sort()).toEqual(['fulfilled', 'rejected']);
    expect((await ended(id)).attempt).toBe(2);
  });
});

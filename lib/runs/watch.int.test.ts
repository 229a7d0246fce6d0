// @needs hosts=0
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { anna, ended, type FakeWorld, planOf, states } from '@/lib/testing/runs/plans';
import { actionFor, registerAction } from './registry';
import { resumeRun } from './resume';
import { registerNodeObserver } from './watch';

let world: FakeWorld;
withEngine((scene) => {
  world = scene.world;
});

let running: Map<string, string>;
let unknown: Set<string>;
let blockers: Map<string, Finding>;
/** Side effects of applying a step, by step key. */
let sideEffects: Map<string, () => unknown>;
let pid = 0;
const launch = (alias: string) => running.set(alias, String(++pid));

beforeEach(() => {
  [running, unknown, blockers, sideEffects] = [new Map(), new Set(), new Map(), new Map()];
  for (const alias of ['a', 'b', 'c']) launch(alias);
  registerNodeObserver(async () => ({ running: new Map(running), unknown }));
  for (const up of [true, false])
    registerAction({
      name: up ? 'up' : 'down',
      args: z.object({ alias: z.string() }),
      describe: () => ({ commands: [] }),
      effects: ({ alias }) => (up ? { starts: [alias] } : { stops: [alias] }),
      preflight: async ({ step }) => [blockers.get(step.key) ?? []].flat(),
      check: async (_, { alias }) => (running.has(alias) === up ? 'done' : 'needed'),
      async apply({ step }, { alias }) {
        if (up) launch(alias);
        else running.delete(alias);
        sideEffects.get(step.key)?.();
      },
    });
});

const steps = (...keys: string[]) =>
  keys.map((key) => {
    const [action = '', alias] = key.split(' ');
    return { key, action, args: { alias } };
  });
const run = async (...keys: string[]) => ended(await startRun(planOf({ steps: steps(...keys) })));
const rolling = ['down a', 'up a', 'down b', 'up b'];

async function resume(runId: string) {
  await resumeRun({ runId, actor: anna });
  return ended(runId);
}

test('a run that only stops nodes fails if one of them is running again at its end', async () => {
  sideEffects.set('down b', () => launch('a'));
  const plan = planOf({ steps: steps('down a', 'down b').map((step) => ({ ...step, host: 'h1' })) });
  expect(await ended(await startRun(plan))).toMatchObject({
    status: 'failed',
    error: { code: 'STOP-RESTARTED' },
  });
});

describe('the preflight check', () => {
  test('fails the run before any node is stopped if a later start cannot succeed', async () => {
    blockers.set('up b', finding.error('NO-ROOT', { en: 'No root.', zh: '没有 root。' }));
    const view = await run(...rolling);
    expect(view).toMatchObject({ status: 'failed', error: { code: 'NO-ROOT' } });
    expect([...running.keys()]).toEqual(['a', 'b', 'c']);
    blockers.clear();
    expect((await resume(view.id)).status).toBe('succeeded');
  });

  test('runs before services are put on hold, so a blocked run leaves none on hold', async () => {
    const hold = vi.fn(async () => {});
    registerAction({
      name: 'hold',
      args: z.object({}),
      describe: () => ({ commands: [] }),
      effects: () => ({ holds: true }),
      apply: hold,
    });
    blockers.set('up a', finding.error('NO-ROOT', { en: 'No root.', zh: '没有 root。' }));
    expect((await run('hold', 'down a', 'up a')).error?.code).toBe('NO-ROOT');
    expect(hold).not.toHaveBeenCalled();
  });

  test('does not block the run on a warning', async () => {
    blockers.set('up b', finding.warning('SLOW', { en: 'Slow.', zh: '较慢。' }));
    expect((await run(...rolling)).status).toBe('succeeded');
  });
});

describe('a node that goes down unexpectedly', () => {
  test('fails the current stop step, and the run cannot succeed until the node is running again', async () => {
    sideEffects.set('down a', () => running.delete('c'));
    const view = await run(...rolling);
    expect(view.error).toMatchObject({
      code: 'RUN-NODE-LOST',
      text: { en: expect.stringMatching(/^c went/) },
    });
    expect(states(view)).toMatchObject({ 'down a': 'failed', 'up a': 'pending' });
    const stored = () => db().run.findUniqueOrThrow({ where: { id: view.id } });
    expect((await stored()).lostNodes).toEqual([{ alias: 'c', at: expect.any(Number) }]);

    // Resuming brings back the node that was stopped on purpose, but stops no other.
    expect((await resume(view.id)).error?.code).toBe('RUN-NODE-LOST');
    expect([...running.keys()].sort()).toEqual(['a', 'b']);

    launch('c');
    expect((await resume(view.id)).status).toBe('succeeded');
    expect((await stored()).lostNodes).toEqual([]);
  });

  test('keeps the next node from being stopped', async () => {
    const before = running.get('b');
    sideEffects.set('up a', () => running.delete('c'));
    expect((await run(...rolling)).error?.code).toBe('RUN-NODE-LOST');
    expect(running.get('b')).toBe(before);
  });

  test('keeps a node from being stopped if it happens while the step waits', async () => {
    registerAction({
      ...actionFor('down'),
      effects: ({ alias }) => ({ gates: true, stops: [alias] }),
      awaitStop: async () => running.delete('c'),
    });
    expect((await run(...rolling)).error?.code).toBe('RUN-NODE-LOST');
    expect([...running.keys()]).toEqual(['a', 'b']);
  });

  test('keeps a node from being stopped if it happens during a slow search for the leader', async () => {
    const down = actionFor('down');
    registerAction({
      ...down,
      effects: ({ alias }) => ({ gates: true, stops: [alias] }),
      async apply(ctx, args) {
        running.delete('c');
        const later = vi.spyOn(performance, 'now').mockReturnValueOnce(performance.now() + 20_000);
        await ctx.confirmStop().finally(() => later.mockRestore());
        await down.apply(ctx, args);
      },
    });
    expect((await run(...rolling)).error?.code).toBe('RUN-NODE-LOST');
    expect([...running.keys()]).toEqual(['a', 'b']);
  });

  test('fails the run when it happens after the last stop', async () => {
    sideEffects.set('up b', () => running.delete('a'));
    const view = await run(...rolling);
    expect(view).toMatchObject({ status: 'failed', error: { code: 'RUN-NODE-LOST' } });
    expect((await resume(view.id)).status).toBe('failed');
  });

  test('is detected even if a supervisor has already restarted it', async () => {
    sideEffects.set('down a', () => launch('c'));
    expect((await run(...rolling)).error?.code).toBe('RUN-NODE-LOST');
  });

  test('is detected even if the plan was going to stop it in a later round', async () => {
    sideEffects.set('down a', () => running.delete('b'));
    expect((await run(...rolling)).error?.code).toBe('RUN-NODE-LOST');
  });

  test('fails a run that only starts nodes', async () => {
    running.clear();
    sideEffects.set('up b', () => running.delete('a'));
    expect((await run('up a', 'up b')).error?.code).toBe('RUN-NODE-LOST');
  });
});

describe('a node is not reported as lost', () => {
  test('when nodes that the plan stops together go down together', async () => {
    sideEffects.set('down a', () => running.delete('b'));
    expect((await run('down a', 'down b', 'up a', 'up b')).status).toBe('succeeded');
  });

  test('when stop steps run in parallel', async () => {
    const plan = planOf(
      { parallelism: 3, steps: steps('down a', 'down b', 'down c') },
      { steps: steps('up c') },
    );
    expect((await ended(await startRun(plan))).status).toBe('succeeded');
  });

  test('when it was matched to the process of the node that it replaces', async () => {
    running.set('heir', running.get('a') ?? '');
    sideEffects.set('down a', () => running.delete('heir'));
    expect((await run('down a', 'up heir')).status).toBe('succeeded');
  });

  test('when it was down before the run', async () => {
    running.delete('c');
    expect((await run(...rolling)).status).toBe('succeeded');
  });

  test('when its state cannot be determined', async () => {
    sideEffects.set('down a', () => running.delete('c') && unknown.add('c'));
    expect((await run(...rolling)).status).toBe('succeeded');
  });

  test('by a run that neither stops nor starts nodes', async () => {
    world.behaviours.set('x', async () => running.clear());
    expect((await ended(await startRun(planOf({ steps: [{ key: 'x' }] })))).status).toBe('succeeded');
  });
});

test('resuming starts a node again that exited while the run waited for it', async () => {
  registerAction({
    name: 'await',
    args: z.object({ alias: z.string() }),
    describe: () => ({ commands: [] }),
    effects: ({ alias }) => ({ awaits: [alias] }),
    async apply(_, { alias }) {
      if (!running.has(alias)) throw new AppError('START-EXITED', { en: 'Exited.', zh: '已退出。' });
    },
  });
  sideEffects.set('up a', () => running.delete('a'));
  const failed = await run('down a', 'up a', 'await a');
  expect(failed.error?.code).toBe('START-EXITED');
  sideEffects.clear();
  expect((await resume(failed.id)).status).toBe('succeeded');
});

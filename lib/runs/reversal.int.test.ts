// @needs hosts=0
import { afterEach, expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { ended, type FakeWorld, planOf, states, untilStopped } from '@/lib/testing/runs/plans';
import { registerRule } from './rules';

let world: FakeWorld;
withEngine((scene) => {
  world = scene.world;
});
afterEach(() => registerRule({ name: 'test' }));

async function haltWith(step) {
  const hook = async (ctx) => {
    await ctx.reverse({ reopen: ['stop'], steps: planOf({ steps: [step] }).stages[0].steps });
    throw new AppError('HALTED', { en: 'halted', zh: 'halted' });
  };
  registerRule({
    name: 'test',
    hooks: () => ({ before: ({ key }) => (key === 'restore' ? [{ title: null, run: hook }] : []) }),
  });
  return ended(await startRun(planOf({ steps: [{ key: 'stop' }] }, { steps: [{ key: 'restore' }] })));
}

test('a rule has the engine undo a step, which a resume would repeat', async () => {
  const run = await haltWith({ key: 'start' });
  expect(run.error.code).toBe('HALTED');
  expect(world.effects).toEqual(['stop', 'start']);
  expect(states(run).stop).toBe('pending');
});

test('a step of the reversal ends at its own deadline', async () => {
  world.behaviours.set('start', ({ signal }) => untilStopped(signal));
  const run = await haltWith({ key: 'start', timeoutMs: 50 });
  expect(run.error.code).toBe('RUN-STEP-DEADLINE');
  expect(world.effects).toEqual(['stop']);
});

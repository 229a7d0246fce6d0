// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { outcome } from '@/lib/testing/outcome';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { anna, ended, type FakeWorld, planOf } from '@/lib/testing/runs/plans';
import { resumeRun } from './resume';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
  world.behaviours.set('fails', () => Promise.reject(new AppError('STEP-FAILED', { en: 'No.', zh: '否。' })));
});
afterEach(() => vi.useRealTimers());

const runOf = async (key: string) =>
  (await ended(await startRun(planOf({ steps: [{ key }] }), clusterId))).id;

async function whileAhead(hours: number, key: string) {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + hours * 3_600_000, shouldAdvanceTime: true });
  return runOf(key).finally(() => vi.useRealTimers());
}

test('a run that failed after the clock was set back can be resumed', async () => {
  await whileAhead(2, 'a');
  const runId = await runOf('fails');
  world.behaviours.delete('fails');
  await resumeRun({ runId, actor: anna });
  expect((await ended(runId)).status).toBe('succeeded');
});

test('a run that failed while the clock was ahead cannot undo a newer one', async () => {
  const runId = await whileAhead(2, 'fails');
  await runOf('a');
  expect(await outcome(resumeRun({ runId, actor: anna }))).toBe('RUN-SUPERSEDED');
});

test('the order holds through several corrections', async () => {
  const first = await whileAhead(48, 'fails');
  const second = await whileAhead(2, 'fails');
  await runOf('a');
  await runOf('fails');
  for (const runId of [first, second])
    expect(await outcome(resumeRun({ runId, actor: anna }))).toBe('RUN-SUPERSEDED');
});

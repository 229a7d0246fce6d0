import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { anna, ended, type FakeWorld, planOf } from '@/lib/testing/runs/plans';
import { resumeRun } from './resume';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

test.each([
  [[], 'done', ['old']],
  [['newer'], 'RUN-SUPERSEDED', ['newer']],
])('resuming a failed run after the runs %j ends with %s', async (later, code, effects) => {
  const run = async (key: string) =>
    (await ended(await startRun(planOf({ steps: [{ key }] }), clusterId))).id;
  world.behaviours.set('old', () => Promise.reject(new AppError('X', { en: 'x', zh: 'x' })));
  const runId = await run('old');
  await db().run.update({ where: { id: runId }, data: { createdAt: new Date(0) } });
  world.behaviours.delete('old');
  for (const key of later) await run(key);
  expect(await outcome(resumeRun({ runId, actor: anna }))).toBe(code);
  await ended(runId);
  expect(world.effects).toEqual(effects);
});

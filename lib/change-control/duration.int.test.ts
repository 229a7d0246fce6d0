// @needs hosts=0

import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { summaryLines } from '@/lib/runs/outline-view';
import { json } from '@/lib/runs/store';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { planOf } from '@/lib/testing/runs/plans';
import { fingerprintOf } from './fingerprint';
import { type ExaminedIntent, examineIntent } from './intent';

const { scene } = withStubbedRestart();
const examined = (): Promise<ExaminedIntent> =>
  examineIntent({ kind: 'restart', input: { clusterId: scene.clusterId } }, scene.olga);

async function ran(seconds: number, other: object = {}): Promise<void> {
  const plan = json(planOf({ steps: [{ key: 'one' }, { key: 'two' }] }));
  const times = { startedAt: new Date(0), endedAt: new Date(seconds * 1000) };
  const run = { clusterId: scene.clusterId, kind: 'restart', status: 'succeeded', requestedBy: 'olga' };
  await db().run.create({ data: { ...run, ...times, plan, ...other } });
}

test('a review says nothing of its duration without a comparable run', async () => {
  await ran(10, { status: 'failed' });
  await ran(10, { kind: 'stop' });
  await ran(10, { plan: json(planOf({ steps: [{ key: 'one' }] })) });
  await ran(10, { plan: {} });
  await ran(9000, { attempt: 2 });
  await ran(9000, { observations: { create: { name: 'wait:1:skipped:one', value: {} } } });
  const { summary } = (await examined()).review;
  expect(summary).toBeDefined();
  expect(summary?.duration).toBeUndefined();
});

test('a review gives the median of earlier runs, which no approval depends on', async () => {
  const before = fingerprintOf(await examined());
  for (const seconds of [41, 400, 38]) await ran(seconds);
  const subject = await examined();
  const { summary } = subject.review;
  expect(summary?.duration).toMatchObject({ ms: 41_000, runs: 3 });
  expect(summary && summaryLines(summary).map(({ text }) => text.en)).toContain(
    'About 45 s, judging by the last 3 runs with the same steps on this cluster. The slowest took 7 min.',
  );
  expect(fingerprintOf(subject)).toBe(before);
});

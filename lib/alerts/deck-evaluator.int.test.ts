// @needs hosts=0
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { closeAll } from '@/lib/core/async/shutdown';
import { AppError } from '@/lib/core/errors/errors';
import { jobStates, startJob } from '@/lib/core/scheduler/scheduler';
import { httpSink } from '@/lib/testing/alerts/http-sink';
import { openAlerts } from '@/lib/testing/alerts/open-alerts';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { startAlerts } from './boot';
import { createChannel } from './channels/channels';
import { DeckEvaluator } from './deck-evaluator';
import { deliverDue } from './delivery/deliver';

const broken = new AppError('TEST-BROKEN', { en: 'Broken.', zh: '故障。', seen: 'cn=bind,dc=bank' });
const stateOf = (job: string) => jobStates().find(({ name }) => name === job);
const becomes = (job: string, health: string) =>
  vi.waitFor(() => expect(stateOf(job)?.health).toBe(health), 10_000);
const start = (run: () => Promise<void>, firstMs = 0) =>
  startJob({ name: 'sample', title: { en: 'Sample', zh: '示例' }, firstMs, everyMs: 5, run });

withDatabase();
afterAll(closeAll);

test('a job that keeps failing raises an alert without any cluster, which only its success clears', async () => {
  const sink = await httpSink();
  onTestFinished(sink.close);
  await createChannel(
    {
      kind: 'webhook',
      name: 'ops',
      enabled: true,
      severity: 'warning',
      language: 'en',
      preset: 'json',
      url: sink.url,
    },
    { userName: 'anna' },
  );
  let now = Date.now();
  const openAfterAMinute = async () => {
    const evaluator = new DeckEvaluator();
    await evaluator.evaluate(now);
    now += 60_000;
    await evaluator.evaluate(now);
    await deliverDue(new Date(now + 5000));
    return await openAlerts();
  };
  start(() => Promise.reject(broken));
  await becomes('sample', 'failing');
  expect(await openAfterAMinute()).toMatchObject([
    { rule: 'deck-job-failing', cluster: null, subject: 'sample' },
  ]);
  expect(await openAlerts({ in: [] })).toEqual([]);

  // As after a restart, the job has not run yet.
  start(async () => {}, 3_600_000);
  expect(await openAfterAMinute()).toHaveLength(1);
  start(async () => {});
  await becomes('sample', 'ok');
  expect(await openAfterAMinute()).toEqual([]);
  expect(sink.posted.map(({ body }) => JSON.parse(body).alerts[0].event)).toEqual(['raised', 'cleared']);
  expect(JSON.stringify(sink.posted)).not.toContain('cn=bind');
});

test('an error while one cluster is evaluated fails the job, and the other clusters are still evaluated', async () => {
  const evaluated: string[] = [];
  const statusOf = (clusterId: string) => {
    evaluated.push(clusterId);
    if (clusterId === 'first') throw new TypeError('a bug');
    return undefined;
  };
  await startAlerts({ clusterIds: () => ['first', 'second'], statusOf, onStatusChange: () => {} });
  await becomes('alert-rules', 'retrying');
  expect(evaluated).toContain('second');
  for (const job of ['alert-delivery', 'deck-alerts']) await becomes(job, 'ok');
});

// @needs hosts=0
import { expect, test } from 'vitest';
import { noteOutages } from '@/lib/monitoring/last-known/outage-history';
import { forgetLeader, noteLeader, saveLeaders } from '@/lib/monitoring/status/leader-history';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { chartEvents } from './chart-events';

withDatabase();

const read = async (clusterId, from, to) =>
  (await chartEvents({ clusterId, from, to })).map((each) => [each.kind, each.from, each.to, each.text.en]);

test('a change of leader is shown at once, and outlives the process', async () => {
  const clusterId = await newCluster();
  for (const [at, alias] of ['c1', 'c1', undefined, 'c2', 'c2'].entries())
    noteLeader({ clusterId, at, leader: alias ? { alias } : null });
  const expected = [['leader', 3, 3, 'c2 became the leader.']];
  expect(await read(clusterId, 0, 10)).toEqual(expected);
  await saveLeaders();
  expect(await read(clusterId, 0, 10)).toEqual(expected);
  forgetLeader(clusterId);
  expect(await read(clusterId, 0, 10)).toEqual(expected);
  expect(await read(clusterId, 4, 10)).toEqual([]);
});

test('an outage is marked from poll to poll, with or without an alert', async () => {
  const clusterId = await newCluster();
  const polls = ['unknown', 'running', 'stopped', 'starting', 'running', 'unreachable', 'unknown'];
  await Promise.all(
    polls.map((health, at) =>
      noteOutages({ clusterId, at, intervalMs: 1, nodes: [{ alias: 'd1', health }] }),
    ),
  );
  const expected = [
    ['outage', 2, 4, 'd1 became unavailable.'],
    ['outage', 5, undefined, 'd1 became unavailable.'],
  ];
  expect(await read(clusterId, 0, 10)).toEqual(expected);
  const alert = { rule: 'node-down', subject: 'd1', severity: 'critical', message: { en: '', zh: '' } };
  await db().alert.create({ data: { clusterId, ...alert, raisedAt: new Date(3), clearedAt: new Date(9) } });
  expect(await read(clusterId, 0, 10)).toEqual(expected);
});

test('a range has its own cluster’s runs, outages and restarts, including those that began before it', async () => {
  const clusterId = await newCluster();
  const alert = (rule, from, to, own = clusterId) => ({
    clusterId: own,
    rule,
    subject: `${from}`,
    severity: 'critical',
    message: { en: rule, zh: rule },
    raisedAt: new Date(from),
    clearedAt: to ? new Date(to) : null,
  });
  await db().alert.createMany({
    data: [
      alert('node-down', 10, 20),
      alert('node-down', 50, 150),
      alert('node-restarted', 60, 170),
      alert('node-restarted', 160, 900),
      alert('disk-low', 110, 120),
      alert('quorum-lost', 180),
      alert('node-down', 110, 120, await newCluster()),
    ],
  });
  const plan = { version: 1, kind: 'restart', title: { en: 'Restart', zh: '重启' }, stages: [] };
  const times = { startedAt: new Date(120), endedAt: new Date(130) };
  await db().run.create({
    data: { clusterId, kind: 'restart', status: 'succeeded', plan, requestedBy: 'ann', ...times },
  });
  expect(await read(clusterId, 100, 200)).toEqual([
    ['outage', 50, 150, 'node-down'],
    ['run', 120, 130, 'Restart'],
    ['restart', 160, 160, 'node-restarted'],
    ['outage', 180, undefined, 'quorum-lost'],
  ]);
});

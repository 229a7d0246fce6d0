import { expect, test } from 'vitest';
import type { Maintenance } from '@/lib/cluster/records/maintenance';
import type { NodeHealth } from '@/lib/monitoring/status/types';
import { node, now, reports, scene, status } from '@/lib/testing/alerts/observations';
import { judgeAlerts } from './judge';
import { standardRule } from './list';

const KINDS = ['node-down', 'host-unreachable', 'quorum-at-risk', 'quorum-lost', 'backup-missing'] as const;

/** The first host is in maintenance, and the scheduled backup is overdue. */
function observed(states: NodeHealth[], more: Partial<Maintenance> = {}): string[] {
  const nodes = states.map((health, at) => node(`c${at}`, { role: 'controller', host: `h${at}`, health }));
  const quorum = { total: states.length, alive: states.filter((each) => each === 'running').length };
  const host = {
    address: 'h0',
    aliases: ['c0'],
    phase: 'down',
    until: now + 1,
    changedAt: now,
    ...more,
  } as Maintenance;
  const given = scene(
    status(nodes, { quorum }),
    {},
    { maintenance: [host], backups: { on: true, everyHours: 1, setAt: 0, active: false } },
  );
  return KINDS.flatMap((kind) => reports(kind, given).map((each) => `${kind} ${each.trim()}`));
}
const bad = (...given: Parameters<typeof observed>) =>
  observed(...given).filter((each) => each.endsWith('bad'));

test.each(['stopped', 'unreachable'] as const)(
  'a %s host in maintenance neither raises nor resolves an alert',
  (state) => {
    expect(observed([state, 'running', 'running']).filter((each) => /bad|[ch]0/.test(each))).toEqual([]);
  },
);

test('a second host’s failure alerts', () => {
  expect(bad(['stopped', 'unreachable', 'running'])).toEqual(['host-unreachable h1 bad', 'quorum-lost bad']);
  expect(bad(['stopped', 'stopped', 'running', 'running', 'running'])).toEqual([
    'node-down c1 bad',
    'quorum-at-risk bad',
  ]);
});

test('a failed return and the backups of an overdue maintenance alert', () => {
  expect(bad(['stopped', 'running', 'running'], { phase: 'leaving' })).toContain('node-down c0 bad');
  expect(bad(['stopped', 'running', 'running'], { until: now - 1 })).toEqual(['backup-missing bad']);
});

test.each([
  [['c0', 'c1'], 0],
  [['c0'], 1],
])('an outage with %j stopped on purpose raises %i alerts about clients', (stopped, count) => {
  const controllers = [0, 1, 2].map((at) =>
    node(`c${at}`, { role: 'controller', host: `h${at}`, health: at < 2 ? 'stopped' : 'running' }),
  );
  const given = scene(status([...controllers, node('d')]), { stopped: new Set(stopped) });
  expect(reports('service-down', given)).toEqual([' bad']);
  expect(judgeAlerts(given, [standardRule('service-down')], [])).toHaveLength(count);
});

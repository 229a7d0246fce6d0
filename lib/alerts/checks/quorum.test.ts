import { expect, test } from 'vitest';
import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import { node, now, reports, scene, status } from '@/lib/testing/alerts/observations';
import { evaluate } from '../rules/evaluate';
import type { Scene } from './check';
import { observe } from './judge';
import { standardRule } from './list';

const up: Partial<NodeStatus> = {};
const down: Partial<NodeStatus> = { health: 'stopped' };
const unseen: Partial<NodeStatus> = { health: 'unreachable', unconfirmed: true };

function of(
  states: Partial<NodeStatus>[],
  live: Partial<ClusterStatus> = {},
  more: Partial<Scene> = {},
): Scene {
  const nodes = states.map((each, at) => node(`c${at + 1}`, { role: 'controller', ...each }));
  const leader = { alias: 'c1', host: 'h', port: 1 };
  return scene(
    status(nodes, { quorum: { alive: 3, total: 3 }, leader, source: 'controller', ...live }),
    more,
  );
}

const all = (inspect: Scene): string =>
  (['no-leader', 'quorum-lost', 'quorum-at-risk'] as const)
    .map((kind) => reports(kind, inspect).join().trim() || '-')
    .join(' ');

const busy = { busy: new Set(['c2']) };
const stopped = (...aliases: string[]) => ({ stopped: new Set(aliases) });
const two = of([up, up, down]);

test.each([
  ['three of three', of([up, up, up]), 'good good good'],
  ['two of three', two, 'good good bad'],
  ['one of three', of([up, down, down]), 'bad bad superseded'],
  ['a failed election', of([up, up, up], { leader: null }), 'bad good good'],
  ['a controller that only Deck reaches', of([up, up, { health: 'isolated' }]), 'good good bad'],
  [
    'a leader that only Deck misses',
    of([up, up, up], { leader: null, hiddenLeader: 'c1' }),
    'good good good',
  ],
  [
    'a cluster out of reach',
    of([unseen, unseen, unseen], { leader: null, source: 'probes' }),
    '- - superseded',
  ],
  ['a run that stops controllers', of([up, down, down], {}, busy), '- - superseded'],
  ['a run that has brought the majority back', of([up, up, down], {}, busy), 'good good -'],
  ['a stopped cluster', of([down, down, down], {}, stopped('c1', 'c2', 'c3')), 'good good good'],
  ['one stopped controller', of([up, up, down], {}, stopped('c3')), 'good good bad'],
  ['an outdated list of hosts', { ...two, state: { ...two.state, unlistedHosts: ['spare'] } }, 'good good -'],
  ['no Raft group', of([up], { quorum: undefined }), '- - -'],
  ['no status yet', of([down, down, down], { source: 'none' }), '- - -'],
])('leader, quorum and risk with %s', (_, inspect, expected) => {
  expect(all(inspect)).toBe(expected);
});

test('once the quorum is lost, its risk is neither claimed, resolved nor raised', () => {
  const rules = [{ ...standardRule('quorum-at-risk'), forS: 0, clearS: 0 }];
  const { memory } = evaluate(observe(two, rules), rules, new Map(), now);
  const lost = observe(of([up, down, down]), rules);
  expect(evaluate(lost, rules, memory, now).events).toMatchObject([
    { type: 'change', isWorse: false, message: { en: expect.not.stringContaining('2 of 3') } },
  ]);
  expect(evaluate(lost, rules, new Map(), now).events).toEqual([]);
});

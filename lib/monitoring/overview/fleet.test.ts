import { expect, test } from 'vitest';
import { summarizeStatus } from '@/lib/monitoring/status/summary';
import { node, status } from '@/lib/testing/alerts/observations';
import { arrangeFleet, rowCondition } from './fleet';

const row = (name: string, running: number | undefined, more = {}, alerts = 0) => {
  const condition = { 0: 'stopped', 6: 'running' }[running] ?? 'nodes-down';
  const summary = { condition, counts: { datanode: { running, total: 6 } }, ...more };
  return {
    name,
    version: name === 'tick' ? '3.00.2' : '2.00.11',
    alerts,
    severity: 0,
    risks: 0,
    hasCriticalRisk: false,
    ...rowCondition(running === undefined ? undefined : summary),
  };
};
const rows = [
  row('archive', 6),
  row('bonds', 5),
  row('fx', 6, {}, 2),
  row('new', undefined),
  row('options', 3),
  row('risk', 0),
  row('tick', 4, { condition: 'no-quorum' }),
];
const names = (text: string, onlyProblems = false) =>
  arrangeFleet(rows, text, onlyProblems).map(({ name }) => name);

test('the worst clusters come first', () => {
  expect(names('')).toEqual(['tick', 'risk', 'options', 'bonds', 'new', 'fx', 'archive']);
});

test('the filter matches names and versions, ignoring case and full-width characters', () => {
  expect(names(' ＲＩ ')).toEqual(['risk']);
  expect(names('3.00')).toEqual(['tick']);
  expect(names('on 2.00')).toEqual(['options', 'bonds']);
  expect(names('', true)).toEqual(['tick', 'risk', 'options', 'bonds', 'new']);
});

test('what is broken now decides the order and the filter, and risks only break ties', () => {
  const fleet = [
    row('sound', 6),
    { ...row('risky', 6), risks: 9 },
    { ...row('stopped', 0), severity: 2 },
    { ...row('failing', 6), severity: 3 },
  ];
  const shown = (only) => arrangeFleet(fleet, '', only).map(({ name }) => name);
  expect(shown(false)).toEqual(['failing', 'stopped', 'risky', 'sound']);
  expect(shown(true)).toEqual(['failing', 'stopped']);
});

test('one critical risk outweighs many lesser ones', () => {
  const fleet = [
    { ...row('many', 6), risks: 9 },
    { ...row('grave', 6), risks: 1, hasCriticalRisk: true },
  ];
  expect(arrangeFleet(fleet, '', false).map(({ name }) => name)).toEqual(['grave', 'many']);
});

test('production comes first among equally bad clusters, and the filter matches the environment', () => {
  const fleet = [
    { ...row('a', 6), environment: 'staging', risks: 2 },
    { ...row('b', 6), environment: 'production', risks: 1 },
    row('c', 5),
  ];
  const shown = (text) => arrangeFleet(fleet, text, false).map(({ name }) => name);
  expect(['', 'Prod', '预发布'].map(shown)).toEqual([['c', 'b', 'a'], ['b'], ['a']]);
});

test('a standalone server has no quorum to lose', () => {
  const probed = {
    ...status([node('solo', { role: 'single' })]),
    source: 'probes',
    leader: null,
    quorum: undefined,
  };
  expect(summarizeStatus(probed, 0).condition).toBe('running');
});

test('a cluster is not called stopped while some of its nodes may be running out of reach', () => {
  const stateOf = (...healths) =>
    rowCondition(summarizeStatus(status(healths.map((health) => node(health, { health }))), 0)).state;
  expect(stateOf('stopped', 'unknown')).toBe('unseen');
  expect(stateOf('stopped', 'running')).not.toBe('stopped');
  expect(stateOf('stopped')).toBe('stopped');
  expect(stateOf('stopped', 'unreachable')).toBe('unreachable');
  expect(stateOf('running', 'unreachable')).not.toBe('unreachable');
});

test.each([
  [4, { state: 'unseen', down: 0 }],
  [3, { state: 'nodes-down', down: 1 }],
])('nodes that Deck has not checked yet are not down (%i of 6 run)', (running, expected) => {
  const summary = { condition: 'nodes-down', counts: { datanode: { running, total: 6 } }, unchecked: 2 };
  expect(rowCondition(summary as never)).toEqual(expected);
});

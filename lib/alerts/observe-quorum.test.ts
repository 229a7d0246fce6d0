import { describe, expect, test } from 'vitest';
import { node, reports, scene, status } from '@/lib/testing/alerts/observations';
import { standardRule } from './kinds';
import { observe } from './observe';
import type { Scene } from './types';

describe('leader and quorum', () => {
  const three = ['c1', 'c2', 'c3'].map((alias) => node(alias, { role: 'controller' }));
  const leader = { alias: 'c1', host: 'h', port: 1 };
  const of = (alive: number, more: Partial<Scene> = {}, led = alive > 1) =>
    scene(
      status(three, { quorum: { alive, total: 3 }, leader: led ? leader : null, source: 'controller' }),
      more,
    );
  const all = (inspect: Scene) =>
    (['no-leader', 'quorum-lost', 'quorum-at-risk'] as const).map(
      (kind) => reports(kind, inspect).join() || '-',
    );

  test('quorum is healthy with three of three controllers, at risk with two and lost with one', () => {
    expect(all(of(3))).toEqual([' good', ' good', ' good']);
    expect(all(of(2))).toEqual([' good', ' good', ' bad']);
    expect(all(of(1))).toEqual([' bad', ' bad', '-']);
    expect(all(of(3, {}, false))).toEqual([' bad', ' good', ' good']);
  });
  test.each(['no-leader', 'quorum-lost'] as const)(
    '%s claims no outage of a cluster that is out of reach',
    (kind) => {
      const lost = three.map((each) => ({ ...each, health: 'unreachable' as const }));
      const unseen = scene(status(lost, { quorum: { alive: 0, total: 3 }, leader: null, source: 'probes' }));
      expect(reports(kind, unseen)).toEqual([' bad']);
      expect(JSON.stringify(observe(unseen, [standardRule(kind)]))).toContain('may still be running');
    },
  );
  test('reports nothing while a run is working on a controller', () => {
    expect(all(of(1, { busy: new Set(['c2']) }))).toEqual(['-', '-', '-']);
  });
  test('a deliberately stopped cluster raises no alert, but stopping one of three controllers puts quorum at risk', () => {
    expect(all(of(0, { stopped: new Set(['c1', 'c2', 'c3']) }))).toEqual([' good', ' good', ' good']);
    expect(all(of(2, { stopped: new Set(['c3']) }))).toEqual([' good', ' good', ' bad']);
  });
  test('reports nothing for a cluster without Raft or with no status yet', () => {
    expect(all(scene(status(three)))).toEqual(['-', '-', '-']);
    expect(all(scene(status(three, { quorum: { alive: 0, total: 3 }, source: 'none' })))).toEqual([
      '-',
      '-',
      '-',
    ]);
  });
});

// What Deck says of nodes that send heartbeats, but may serve no client.
import { describe, expect, test } from 'vitest';
import { summarizeStatus } from '@/lib/monitoring/status/summary';
import { answersOf } from '@/lib/state/answer';
import { faultOf } from '@/lib/state/faults';
import { quorumOf } from '@/lib/state/quorum';
import { serviceOf } from '@/lib/state/service';
import { withStopped } from '@/lib/state/transitions';
import { now, observe } from '@/lib/testing/status/observe';

const off = { error: 'SSH-UNREACHABLE' };
const led = { online: 'abc', leader: true };
const answers = (given) => answersOf(observe({ ...led, ...given }), { spareHosts: [] });

describe('a host that Deck cannot reach, but the leader lists', () => {
  const silent = { ports: { c: 'silent' }, ssh: { c: off } };

  test.each([
    ['without SSH', silent],
    ['with SSH at a new address', { ports: silent.ports }],
    [
      'whose address another machine has',
      { ports: { c: 'refuses' }, ssh: { c: { error: 'SSH-HOST-KEY-CHANGED' } } },
    ],
  ])('fails writes if its peers cannot either: %s', (_, given) => {
    const links = { a: 'ab', b: 'ab' };
    const found = answers({ ...given, links });
    expect(found).toMatchObject({
      headline: { en: 'Reads work, but some writes fail.' },
      incidents: [{ cause: 'host-cut-off', level: 'critical', hosts: ['c'] }],
      nextStep: { task: 'repair-network', hosts: ['c'] },
    });
    expect(JSON.stringify(found)).not.toMatch(/still reach|but the cluster can|declare/i);
    const state = observe({ ...led, ...given, links });
    expect([state.c.seenByPeers, quorumOf(state).inContact.length]).toEqual(['no', 2]);
    expect(serviceOf(withStopped(state, ['datanode3'])).writes).toBe('yes');
  });

  test('counts as running nowhere if its peers cannot either', () => {
    const { status } = observe({ ...led, ...silent, links: { a: 'ab', b: 'ab' } });
    const two = { running: 2, total: 3 };
    expect(summarizeStatus(status, 0, undefined)).toMatchObject({
      condition: 'nodes-down',
      quorum: { alive: 2, total: 3 },
      counts: { controller: two, agent: two, datanode: two },
    });
  });

  test('works if its peers connect to it', () => {
    expect(answers({ ...silent, links: { a: 'abc', b: 'abc' } })).toMatchObject({
      service: { reads: 'yes', writes: 'yes' },
      incidents: [{ level: 'warning', title: { en: 'Deck cannot reach c, but the cluster can' } }],
      nextStep: { task: 'restore-access', why: { en: expect.stringContaining('still reach c') } },
    });
  });

  test('fails writes if only one of its peers cannot', () => {
    expect(answers({ ...silent, links: { a: 'abc', b: 'ab' } }).service.writes).toBe('partial');
  });

  test.each([
    ['no peer was asked', undefined],
    ['the peers’ tests reach nothing at all', { a: '', b: '' }],
  ])('is in doubt if %s', (_, links) => {
    const found = answers({ ...silent, links });
    expect(found).toMatchObject({
      service: { reads: 'unknown', writes: 'unknown' },
      incidents: [{ title: { en: expect.stringContaining('cannot tell') } }],
      nextStep: { task: 'restore-access' },
    });
    expect(JSON.stringify(found)).not.toMatch(/still reach|but the cluster can|declare/i);
  });

  test('fails reads too if it has the leader', () => {
    const given = { leader: false, named: 'controller3', ...silent, links: { a: 'ab', b: 'ab' } };
    expect(answers(given).service).toMatchObject({ reads: 'partial', writes: 'partial' });
  });
});

describe('one closed port', () => {
  const closing = (alias: string, links = { a: 'abc', b: 'abc', c: 'abc' }) => ({
    ports: { [alias]: 'silent' },
    closed: [alias],
    links,
  });

  test.each([
    ['datanode2', 'critical', 'partial'],
    ['controller2', 'warning', 'yes'],
    ['agent2', 'warning', 'yes'],
  ])('of %s is %s', (alias, level, writes) => {
    expect(answers(closing(alias))).toMatchObject({
      service: { writes },
      incidents: [{ level, title: { en: `The rest of the cluster cannot connect to ${alias}` } }],
      nextStep: { task: 'repair-network', why: { en: expect.stringContaining(`${alias} (b:`) } },
    });
  });

  test('that only Deck reaches fails writes, also without SSH', () => {
    const given = { ...closing('datanode2'), ports: {}, ssh: { b: off } };
    expect(answers(given)).toMatchObject({
      service: { writes: 'partial' },
      nextStep: { task: 'repair-network' },
    });
  });

  test('shows in its own host’s test, whose success proves nothing for clients', () => {
    const alone = (closed: string[]) => {
      const state = observe({ ...led, ports: { datanode2: 'silent' }, closed, links: { b: 'abc' } });
      return serviceOf(state).writes;
    };
    expect([alone(['datanode2']), alone([])]).toEqual(['partial', 'unknown']);
  });

  test('of an agent matters only to the controllers’ hosts', () => {
    const state = observe({ ...led, ha: false, ...closing('agent3', { b: 'abc' }) });
    expect(faultOf(state, state.c)).toBeUndefined();
  });
});

describe('volumeUsageThreshold', () => {
  const using = (diskCapacity, diskFreeSpace, more = {}) =>
    answers({ figures: { datanode3: { diskCapacity, diskFreeSpace } }, ...more });

  test('stops new partitions, also where Deck cannot check the disk', () => {
    const expected = {
      service: { reads: 'yes', writes: 'partial' },
      headline: { en: 'Reads work, but new partitions cannot be created on datanode3.' },
    };
    expect(using(1000, 29)).toMatchObject({
      ...expected,
      incidents: [{ cause: 'volumes-full', level: 'critical' }],
      nextStep: { task: 'repair-disk', nodes: ['datanode3'] },
    });
    expect(using(1000, 0, { ssh: { c: off } })).toMatchObject(expected);
    expect(using(1000, 400, { thresholds: new Map([['datanode3', 0.5]]) })).toMatchObject(expected);
  });

  test.each([
    [1000, 31],
    [1000, null],
    [0, 0],
  ])('is not reached by a capacity of %s with %s free', (capacity, free) => {
    expect(using(capacity, free)).toMatchObject({ service: { writes: 'yes' }, incidents: [] });
  });

  test('does not explain away a worse fault', () => {
    const { headline } = using(1000, 0, { ports: { datanode1: 'refuses', datanode2: 'refuses' } });
    expect(headline.en).toBe('Some reads fail, and writes fail.');
  });
});

describe('after Deck’s clock was set back', () => {
  const ahead = now + 7_200_000;
  const { status } = observe(led);
  const restarted = (node) =>
    node.alias === 'datanode1' ? { ...node, since: ahead, witnessed: true } : node;
  const before = { ...status, leaderSince: ahead, nodes: status.nodes.map(restarted) };
  const lost = (more) => observe({ ...led, before, ports: { datanode2: 'refuses' }, ...more });

  test('a return in the future hides no newer replica check', () => {
    const state = lost({ replicaCheck: { at: now + 1, isSettled: true } });
    expect([serviceOf(state).writes, state.status.leaderSince]).toEqual(['yes', now]);
  });

  test('a check in the future vouches for no node', () => {
    const state = lost({ replicaCheck: { at: ahead, isSettled: true }, recoveredAt: ahead });
    expect(serviceOf(state).writes).toBe('unknown');
  });
});

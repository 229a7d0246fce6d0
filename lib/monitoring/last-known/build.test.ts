import { expect, test } from 'vitest';
import { answersOf } from '@/lib/state/answer';
import { faultOf } from '@/lib/state/faults';
import { quorumOf } from '@/lib/state/quorum';
import { serviceOf } from '@/lib/state/service';
import { now, observe, why } from '@/lib/testing/status/observe';

const off = { error: 'SSH-UNREACHABLE' };
const led = { online: 'abc', leader: true };

test.each(['silent', 'refuses'])('peers tell whether the only controller runs when its port is %s', (a) => {
  const given = (links) => observe({ ha: false, ports: { a }, ssh: { a: off }, links });
  expect(given({ b: 'ac' })).toMatchObject({
    a: { access: 'unreachable', seenByPeers: 'yes' },
    condition: 'running',
    status: { leader: null, hiddenLeader: expect.any(String) },
  });
  expect(given({ b: 'c' })).toMatchObject({ a: { seenByPeers: 'no' }, leader: null, condition: 'no-quorum' });
});

test.each([
  ['', 'host-cut-off'],
  ['ab', undefined],
])('a host without running nodes is cut off if it reaches no controller (%s)', (c, fault) => {
  const state = observe({
    online: 'ab',
    leader: true,
    ports: { c: 'refuses' },
    links: { a: 'b', b: 'a', c },
  });
  expect(faultOf(state, state.c)).toBe(fault);
});

test('silence alone says nothing about the leader', () => {
  expect(observe({ ha: false, ports: { a: 'silent' } })).toMatchObject({
    leader: undefined,
    condition: 'unreachable',
  });
  expect(observe({})).toMatchObject({ leader: undefined });
});

test('an election differs from a lost majority', () => {
  expect(observe(led).condition).toBe('running');
  expect(observe({ online: 'ab', ports: { c: 'silent' } }).condition).toBe('election');
  for (const leader of [true, false])
    expect(observe({ online: 'a', leader, ports: { b: 'silent', c: 'silent' } }).condition).toBe('no-quorum');
});

test('a hidden follower counts for the quorum', () => {
  const state = observe({ ...led, ports: { c: 'silent' }, ssh: { c: off }, links: { a: 'bc' } });
  expect(state.c).toMatchObject({ access: 'unreachable', seenByPeers: 'yes' });
  expect(quorumOf(state).inContact).toHaveLength(3);
});

test('without a leader, only the largest group is in contact', () => {
  const state = observe({ online: 'a', ports: { controller2: 'refuses' }, links: { a: '', b: 'c', c: 'b' } });
  expect(state).toMatchObject({
    a: { seenByPeers: 'no' },
    controller1: { condition: 'running', inContact: 'no' },
    datanode3: { inContact: 'yes' },
  });
});

test('if no host can be asked, one that never joins is cut off', () => {
  const first = observe({ ...led, online: 'ab' });
  expect(first.agent3.condition).toBe('starting');
  expect(observe({ ...led, online: 'ab', before: first.status }).c.seenByPeers).toBe('no');
});

test('a host with a changed key responds, even with its nodes down', () => {
  expect(
    observe({ ...led, online: 'ab', ports: { c: 'refuses' }, ssh: { c: { error: 'SSH-HOST-KEY-CHANGED' } } }),
  ).toMatchObject({
    c: { access: 'no-ssh', accessError: 'SSH-HOST-KEY-CHANGED' },
    agent3: { condition: 'down' },
  });
});

test('a data node restarts itself only if its agent does, and nothing holds it', () => {
  const given = (more) =>
    observe({ ...led, online: 'ab', ports: { c: 'refuses' }, restartsWorkers: true, ...more }).datanode3;
  const ssh = { c: { supervised: ['agent3'] } };
  expect(given({}).restartsItself).toBeUndefined();
  expect(given({ ssh }).restartsItself).toBe(true);
  expect(given({ ssh, recorded: { unfinished: [{ holds: ['datanode3'] }] } }).condition).toBe('held');
});

test('a failed start counts until the node’s files have changed', () => {
  const given = (changedAfter) =>
    observe({
      ...led,
      ports: { datanode3: 'refuses' },
      failedStarts: new Map([['datanode3', { message: why, at: 500 }]]),
      readiness: new Map([['datanode3', { at: now, changedAfter }]]),
    }).datanode3.startProblem;
  expect([given(400), given(600)]).toEqual([{ message: why }, undefined]);
});

test('a run that has succeeded outdates a failed write, but not a disk that cannot be written', () => {
  const seen = {
    ...led,
    readiness: new Map([['datanode3', { at: 1, unwritable: true, cannotStore: true }]]),
    tables: { at: 1, problems: [{ rule: 'write-failed', message: why }] },
  };
  expect(observe(seen)).toMatchObject({
    c: { unwritable: true },
    datanode3: { cannotStore: true },
    failing: { writes: why },
  });
  const { c, failing } = observe({ ...seen, lastRun: { endedAt: 2, succeeded: true } });
  expect([c.unwritable, failing]).toEqual([true, undefined]);
});

test('a node that another run has left down keeps the reason why it cannot start', () => {
  const seen = {
    ...led,
    readiness: new Map([['controller3', { at: 1, problem: { message: why } }]]),
    lastRun: { endedAt: 2, succeeded: true },
  };
  expect(observe({ ...seen, ports: { controller3: 'refuses' } }).controller3.startProblem).toEqual({
    message: why,
  });
  expect(observe(seen).controller3.startProblem).toBeUndefined();
});

test('a returned data node is not vouched for while another is offline, until its replicas are checked', () => {
  const before = observe({ ...led, ports: { datanode1: 'refuses', datanode3: 'refuses' } }).status;
  const back = (at, ports) =>
    serviceOf(observe({ ...led, before, ports, replicaCheck: { at, isSettled: false } })).reads;
  expect(back(now - 1, { datanode3: 'refuses' })).toBe('unknown');
  expect(back(now + 1, { datanode3: 'refuses' })).toBe('yes');
  expect(back(now - 1, {})).toBe('yes');
});

test('the wait of a rolling operation vouches for the data nodes that were back before it', () => {
  const before = observe({ ...led, ports: { datanode1: 'refuses' } }).status;
  const seen = { ...led, before, ports: { datanode3: 'refuses' }, replicaCheck: { at: 1, isSettled: true } };
  expect(serviceOf(observe({ ...seen, recoveredAt: now - 1 })).writes).toBe('unknown');
  expect(serviceOf(observe({ ...seen, recoveredAt: now + 1 })).writes).toBe('yes');
});

test('a controller whose port a halted rehearsal has given to its successor is held, not broken', () => {
  const spec = { ha: false, taken: 'controller1' };
  const holds = observe(spec).nodes.map(({ alias }) => alias);
  const state = observe({
    ...spec,
    process: { alias: 'controller1', state: 'running' },
    joining: ['a:8800'],
    recorded: { unfinished: [{ kind: 'rehearsal', holds, exits: {} }] },
    readiness: new Map([['controller1', { at: now, problem: { message: why }, lacksData: true }]]),
  });
  expect(state.controller1).toMatchObject({ condition: 'held', inContact: 'unknown' });
  expect([state.controller1.startProblem, state.a.emptied]).toEqual([undefined, undefined]);
  expect(serviceOf(state).writes).toBe('unknown');
});

test('a data node that runs without its files protects no data', () => {
  expect(serviceOf(observe(led)).tolerance.data).toBe(1);
  const readiness = new Map([['datanode1', { at: now, problem: { message: why }, lacksChunks: true }]]);
  expect(serviceOf(observe({ ...led, readiness })).tolerance).toEqual({ writes: 0, reads: 0, data: 0 });
  const partnerDown = { ...led, ports: { datanode2: 'refuses' } };
  expect(serviceOf(observe(partnerDown)).reads).toBe('yes');
  expect(serviceOf(observe({ ...partnerDown, readiness }))).toMatchObject({
    reads: 'unknown',
    writes: 'unknown',
  });
});

test('controllers that have just missed a call from Deck are no outage yet', () => {
  const given = (call) => serviceOf(observe({ calls: { controller1: call, controller2: call } })).writes;
  expect(['overdue', 'silent'].map(given)).toEqual(['unknown', 'no']);
});

test('a leader that its followers still name is not lost when it stops replying to Deck', () => {
  const state = observe({ online: 'abc', named: 'controller1', calls: { controller1: 'late' } });
  expect([state.leader, serviceOf(state).writes]).toEqual([undefined, 'yes']);
});

test('a host that was replaced behind Deck’s records does not count against the quorum', () => {
  const replaced = {
    ...led,
    online: 'abd',
    ports: { c: 'silent' },
    others: [{ alias: 'controller4', role: 'controller', host: 'd', port: 1 }],
  };
  expect(observe(replaced)).toMatchObject({
    unlistedHosts: ['d'],
    controller3: { inContact: 'unknown' },
    status: { quorum: { alive: 3, total: 3 } },
  });
  expect(observe({ ...replaced, online: 'ab' }).unlistedHosts).toBeUndefined();
  expect(
    observe({ ...replaced, recorded: { activeRun: { background: false } } }).unlistedHosts,
  ).toBeUndefined();
});

test('a node cannot start while another has its address, even if it was stopped on purpose', () => {
  const { controller1 } = observe({ taken: 'controller1', stopped: new Set(['controller1']) });
  expect(controller1).toMatchObject({ condition: 'stopped', startProblem: { message: why } });
});

test('a half-rebuilt data node that is online is no evidence that queries work', () => {
  const exits = { repeat: { operation: 'rebuild-host', input: { host: 'c' } } };
  const recorded = { unfinished: [{ kind: 'rebuild', title: why, holds: [], exits }] };
  const state = observe({ online: 'abc', leader: true, recorded });
  expect(serviceOf(state)).toMatchObject({ reads: 'unknown', writes: 'unknown', tolerance: { data: 0 } });
});

const blockedFrom = (alias, host) => ({ readiness: new Map([[alias, { at: now, blockedFrom: [host] }]]) });

test('a data node that a peer cannot reach fails writes, and reads once it has the last replica', () => {
  const state = observe({ ...led, ...blockedFrom('datanode2', 'a') });
  expect(answersOf(state, { spareHosts: [] })).toMatchObject({
    service: { reads: 'yes', writes: 'partial' },
    incidents: [{ level: 'critical', title: { en: expect.stringContaining('connect to datanode2') } }],
    nextStep: { task: 'repair-network', hosts: ['b'] },
  });
  expect(state.memory.blocked).toEqual(['datanode2']);
  const worse = observe({ ...led, ports: { datanode1: 'refuses' }, ...blockedFrom('datanode2', 'c') });
  expect(serviceOf(worse).reads).toBe('partial');
});

test('a host that is cut off does not make the nodes of the others look blocked', () => {
  const links = { a: 'b', b: 'a', c: '' };
  const state = observe({ online: 'ab', leader: true, links, ...blockedFrom('datanode2', 'c') });
  expect(serviceOf(state)).toMatchObject({ reads: 'yes', writes: 'yes' });
});

test('a failed disk that Deck can no longer check is not taken for repaired', () => {
  const { memory } = observe({ ...led, readiness: new Map([['datanode2', { at: now, cannotStore: true }]]) });
  const unchecked = observe({ ...led, memory });
  expect(serviceOf(unchecked)).toMatchObject({ reads: 'yes', writes: 'unknown' });
  expect(unchecked.memory.cannotStore).toEqual(['datanode2']);
  const checked = observe({ ...led, memory, readiness: new Map([['datanode2', { at: now }]]) });
  expect([serviceOf(checked).writes, checked.memory.cannotStore]).toEqual(['yes', []]);
});

test('a node that was down before Deck started keeps the time at which it went down', () => {
  const absentSince = new Map(['datanode2', 'datanode3'].map((alias) => [alias, 5000]));
  const dead = { ...led, ports: { datanode3: 'refuses' }, absentSince };
  expect(observe(dead)).toMatchObject({ datanode3: { since: 5000 }, datanode2: { since: now - 60_000 } });
  expect(observe({ ...dead, before: observe(led).status }).datanode3.since).toBe(now);
});

test('nodes that return no query are an incident, which leads to their jobs and to no restart', () => {
  const answers = (aliases: string[], more = {}) => {
    const problems = aliases.map((subject) => ({ rule: 'queries-stalled', subject, message: why }));
    return answersOf(observe({ ...led, tables: { at: now - 1, problems, gaps: [] }, ...more }), {
      spareHosts: [],
    });
  };
  expect(answers(['datanode1', 'datanode2', 'datanode3'])).toMatchObject({
    service: { reads: 'unknown', writes: 'unknown' },
    incidents: [{ cause: 'queries-stalled', level: 'critical' }],
    nextStep: { kind: 'task', task: 'find-cause', href: expect.stringMatching(/\/work$/) },
  });
  expect(answers(['datanode2']).incidents).toMatchObject([
    { level: 'warning', nodes: ['datanode2'], title: { en: 'Queries on datanode2 do not return' } },
  ]);
  const restarted = { before: observe({ ...led, ports: { datanode2: 'refuses' } }).status };
  expect(answers(['datanode2'], restarted).incidents).toEqual([]);
});

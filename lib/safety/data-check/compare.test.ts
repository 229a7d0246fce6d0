import { expect, test } from 'vitest';
import { compare, mayPass, readsAfter } from './compare';
import { settingsNotApplied } from './findings';

const A = 'dfs://a';
const chunk = (more = {}) => ({ id: '1', database: A, version: 3, holders: ['d1', 'd2'], ...more });
const counts = (n: number) => (n ? { [A]: n } : {});
const node = (held: number, listed = held, sample = []) => ({
  d1: { held: counts(held), listed: counts(listed), sample, atStop: true },
});
const catalogue = (chunks, more = {}) => ({
  leader: 'c1',
  chunks,
  withoutReplica: {},
  sample: [chunk()],
  atStop: true,
  ...more,
});
const failure = (code: string, subject = 'd1') => [{ subject, code, seen: '' }];

function comparison({ before = {}, now = {}, ...more }) {
  const sound = {
    catalogue: catalogue(counts(9)),
    nodes: node(6, 6, [chunk()]),
    reads: { readable: [`${A}/t`], unreadable: [], atStop: true },
    failures: [],
  };
  return {
    before: { ...sound, ...before },
    now: { ...sound, listed: [chunk()], kept: { d1: [chunk()] }, readErrors: [], down: [], ...now },
    returned: ['d1'],
    controllers: ['c1'],
    rewinds: false,
    isLast: true,
    accepted: [],
    ...more,
  };
}

const empty = { nodes: node(0, 6), kept: {} };
const nothing = { catalogue: catalogue({}), nodes: node(0), kept: {}, listed: [] };
const older = { listed: [chunk({ version: 2 })], kept: { d1: [chunk({ version: 2 })] } };
const broken = { readErrors: failure('DDB-ERROR', `${A}/t`) };
const damaged = { reads: { readable: [], unreadable: [`${A}/t`] } };
const rejected = { failures: failure('DDB-AUTH') };
const two = { [A]: 9, 'dfs://b': 2 };
const returned = ['c1', 'd1'];

test.each([
  ['writes while the node was down', '', { now: { listed: [chunk({ version: 9 })], nodes: node(6, 8) } }],
  ['a drop of everything beside a running leader', '', { now: nothing }],
  ['a rebalance', '', { now: { nodes: node(5), kept: {}, listed: [chunk({ holders: ['d2', 'd3'] })] } }],
  ['an empty node', 'halt NODE-INCOMPLETE', { now: empty }],
  [
    'an empty node that the leader has unlisted',
    'halt NODE-INCOMPLETE',
    { now: { nodes: node(0), kept: {}, listed: [chunk({ holders: ['d2'] })] } },
  ],
  ['an empty node without earlier counts', 'halt NODE-INCOMPLETE', { before: { nodes: {} }, now: empty }],
  ['a loss outside the sample', 'halt NODE-INCOMPLETE', { now: { nodes: node(5, 6) } }],
  ['a stale copy of a node', 'halt NODE-INCOMPLETE', { now: { kept: older.kept } }],
  ['a node that was empty before', 'warn NODE-INCOMPLETE', { before: empty, now: empty }],
  ['an intended empty start', 'warn NODE-INCOMPLETE', { now: empty, accepted: ['START-DATA-MISSING@h/d1'] }],
  ['consent for another node', 'halt NODE-INCOMPLETE', { now: empty, accepted: ['START-DATA-MISSING@h/d2'] }],
  ['empty metadata', 'halt METADATA-LOST', { now: nothing, returned }],
  ['stale metadata', 'halt METADATA-LOST', { now: older, returned }],
  ['metadata without the newest chunks', 'halt METADATA-LOST', { now: { listed: [] }, returned }],
  [
    'chunks that no node reports',
    'halt NO-REPLICA',
    { now: { catalogue: catalogue(counts(9), { withoutReplica: counts(2) }) }, rewinds: true },
  ],
  ['older metadata after a rewind', '', { now: older, returned, rewinds: true }],
  ['a drop around a full restart', 'warn FEWER', { before: { catalogue: catalogue(two) }, returned }],
  ['a drop before a crash', '', { before: { catalogue: catalogue(two, { atStop: false }) }, returned }],
  [
    'no databases after a crash',
    'warn FEWER',
    { before: { catalogue: catalogue(two, { atStop: false }) }, now: nothing, returned },
  ],
  ['an unreadable table', 'halt UNREADABLE', { now: broken }],
  [
    'an unreadable table that a rewind brought back',
    'halt UNREADABLE',
    { before: { reads: undefined }, now: broken, rewinds: true },
  ],
  ['earlier damage', 'warn UNREADABLE', { before: damaged, now: broken, rewinds: true }],
  [
    'a started node that fell silent',
    'halt UNREADABLE',
    { now: { ...broken, down: ['d1'] }, returned: ['d1'] },
  ],
  ['a partial start', 'warn UNREADABLE', { now: { ...broken, down: ['d2'] } }],
  [
    'a stop outside Deck',
    'halt UNREADABLE',
    { before: { reads: { readable: [`${A}/t`], unreadable: [] } }, now: broken },
  ],
  [
    'a table that is newer than the last run',
    'halt UNREADABLE',
    { before: { reads: undefined }, now: broken },
  ],
  ['damage from before a crash', 'warn UNREADABLE', { before: damaged, now: broken }],
  ['a confirmed start on a copy', 'halt UNREADABLE', { now: broken, accepted: ['START-DATA-STALE@h/d1'] }],
  [
    'a table that needs a stopped node',
    'warn UNREADABLE',
    { now: { ...broken, down: ['d2'], waiting: [A] } },
  ],
  ['a table that does not need it', 'halt UNREADABLE', { now: { ...broken, down: ['d2'], waiting: [] } }],
  ['an accepted loss', 'warn UNREADABLE', { now: broken, accepted: ['SETUP-DATA-LOST:a'] }],
  ['a rejected password', 'halt LOGIN', { now: rejected }],
  ['a password that was rejected before', 'warn LOGIN', { before: rejected, now: rejected }],
  ['a limited account', 'warn UNCHECKED', { now: { failures: failure('DDB-NO-PRIVILEGE') }, isLast: false }],
  [
    'a timeout before another round',
    'halt UNCHECKED',
    { now: { failures: failure('DDB-TIMEOUT') }, isLast: false },
  ],
  ['a failed count before the stop', 'warn UNCHECKED', { before: { failures: failure('DDB-TIMEOUT') } }],
])('%s: %s', (_, outcome, given) => {
  const found = compare(comparison(given));
  expect(
    found.map(({ rule, accept }) => rule.replace('DATA-', accept === 'word' ? 'halt ' : 'warn ')).join(),
  ).toBe(outcome);
});

test('a rejected password is no sign of lost data while the controllers kept running', () => {
  const said = (more) => compare(comparison({ now: rejected, ...more }))[0].message.en;
  expect(said({})).toContain('probably been changed');
  expect(said({ returned })).toContain('without its data');
});

test('the check waits only for what waiting can change', () => {
  expect(mayPass(comparison({ now: broken }))).toBe(true);
  expect(mayPass(comparison({ before: damaged, now: broken }))).toBe(false);
  expect(mayPass(comparison({ now: { failures: failure('DDB-NOT-LEADER'), down: ['c2', 'c3'] } }))).toBe(
    false,
  );
});

test('a table that waits for a node is not remembered as damaged, unless it was', () => {
  const { now } = comparison({ now: { ...damaged, down: ['d2'] } });
  expect(readsAfter(undefined, now).unreadable).toEqual([]);
  expect(readsAfter(damaged.reads, now).unreadable).toEqual([`${A}/t`]);
});

test('a setting that still has its old value after the start needs a typed confirmation', () => {
  const doubt = { alias: 'd1', name: 'maxMemSize', running: '4', wanted: '8' };
  expect(settingsNotApplied([doubt])).toMatchObject({
    rule: 'CONFIG-NOT-APPLIED',
    severity: 'error',
    accept: 'word',
    covers: ['maxMemSize'],
  });
});

import { expect, test } from 'vitest';
import { isHazard } from '@/lib/core/findings/finding';
import { expiryFindings } from './expiry';
import { gapFindings, type Present } from './gaps';
import { surroundingFindings } from './review';
import { wantedOf } from './wanted';

const now = Date.parse('2027-01-31T12:00:00Z');
const tableOf = (path: string, partitionedBy = [{ column: 'day', scheme: 'VALUE' }]) =>
  ({ name: 't', partitionedBy, partitions: [{ path, rows: 5 }] }) as never;
const tenDays = { hours: 240, dimension: 0 };

test.each([
  ['/20270122', 0, []],
  ['/20270121', 0, ['RESTORE-RETENTION']],
  ['/20270111', 0, ['RESTORE-RETENTION']],
  ['/20270110', 0, ['RESTORE-RETENTION-OVERDUE']],
  ['/Key3/20270115', 1, ['RESTORE-RETENTION']],
  ['/20270115/20270130', 1, []],
  ['/20270121T11', 0, ['RESTORE-RETENTION']],
  ['/20270121T12', 0, []],
  ['/202701M', 0, []],
  ['/202001M', 0, ['RESTORE-RETENTION']],
  ['/20270101_20270115', 0, ['RESTORE-RETENTION']],
  ['/20270125_20270201', 0, []],
  ['/List0', 0, ['RESTORE-RETENTION']],
])('ten days of retention and the partition %s', (path, dimension, rules) => {
  const policy = { ...tenDays, dimension };
  const found = expiryFindings([{ database: 'dfs://d', policy, tables: [tableOf(path)] }], now);
  expect(found.map(({ rule }) => rule)).toEqual(rules);
  expect(found.some(isHazard)).toBe(rules.includes('RESTORE-RETENTION'));
});

test('a dimension table does not expire', () => {
  const tables = [tableOf('/__t', [])];
  expect(expiryFindings([{ database: 'dfs://d', policy: tenDays, tables }], now)).toEqual([]);
});

const stock = { catalog: 'trading', schema: 'stock' };
const job = { node: 'n1', id: 'eod', user: 'admin', frequency: 'W', minutes: [1080], days: [1, 5] };
const manifestOf = (database: object, more = {}) =>
  ({
    cluster: { id: 'c' },
    serverVersion: '3.00.2',
    databases: [{ path: 'dfs://d', ...database }],
    ...more,
  }) as never;

function gaps(
  database: object,
  present: Partial<Present>,
  { to = 'dfs://d', clusterId = 'c', more = {} } = {},
) {
  const manifest = manifestOf(database, more);
  const wanted = wantedOf(clusterId, [{ manifest, from: 'dfs://d', to, isNew: true }], manifest);
  return gapFindings(wanted, { policies: {}, ...present })
    .map(({ severity, message, seen }) => `${severity} ${message.en} ${seen}`)
    .join('\n');
}

test.each([
  [[{ catalog: 'Trading', schema: 'STOCK', database: 'dfs://d' }], 'dfs://d', /^$/],
  [[{ catalog: 'Trading', schema: 'STOCK', database: 'dfs://e' }], 'dfs://d', /belongs to dfs:\/\/e/],
  [[{ catalog: 'old', schema: 'x', database: 'dfs://d' }], 'dfs://d', /is called old\.x/],
  [[], 'dfs://d', /^warning .* failed/],
  [undefined, 'dfs://d', /could not read/],
  [[{ ...stock, database: 'dfs://d' }], 'dfs://copy', /^info .* a copy/],
  [[], 'dfs://copy', /^warning .* a copy/],
])('with the names %j, a restore into %s reports %s', (names, to, expected) =>
  expect(gaps({ catalogNames: [stock] }, { names }, { to })).toMatch(expected),
);

test('a policy is reported if it is lost or unread, or comes back without having been recorded', () => {
  const policies = { 'dfs://d': tenDays };
  expect(gaps({ retention: tenDays }, { policies })).toBe('');
  expect(gaps({ retention: tenDays }, { policies: { 'dfs://d': null } })).toContain(
    'setRetentionPolicy(database("dfs://d"), 240, 0)',
  );
  expect(gaps({ retention: tenDays }, {})).toContain('on the cluster: unknown');
  expect(gaps({}, { policies })).toContain('in the backup: unknown; on the cluster: 240 hours');
});

test('a job must be on its own node, except in another cluster', () => {
  const more = { scheduledJobs: { jobs: [job], unread: [] } };
  const jobs = { jobs: [{ ...job, node: 'n2' }], unread: ['n1'] };
  expect(gaps({}, { jobs }, { more })).toMatch(/could not ask n1.* job eod: n1 admin W 1,5 18:00/);
  expect(gaps({}, { jobs }, { more, clusterId: 'other' })).toBe('');
});

function rulesOf(manifest: never, databases = {}, part = {}): string[] {
  const to = { database: 'dfs://d', name: 't' };
  const wanted = wantedOf('c', []);
  const targets = [{ from: 'dfs://d', to, table: tableOf('/20270115') }];
  const facts = {
    manifest,
    targets,
    databases,
    part,
    surroundings: { wanted, now, present: { policies: {} } },
  };
  return surroundingFindings('c', facts as never, false).map(({ rule }) => rule);
}

test('"none" differs from "not recorded"', () => {
  const recorded = manifestOf(
    { catalogNames: [], retention: null },
    { scheduledJobs: { jobs: [], unread: [] } },
  );
  expect(rulesOf(recorded)).toEqual(['RESTORE-USERS-SKIPPED']);
  expect(rulesOf(manifestOf({}))).toEqual(['RESTORE-USERS-SKIPPED', 'RESTORE-NOT-RECORDED']);
});

test('an existing database is judged by its present policy, and a new one by the recorded one', () => {
  const part = { database: 'dfs://d' };
  expect(rulesOf(manifestOf({ retention: tenDays }), {}, part)).toContain('RESTORE-RETENTION');
  expect(rulesOf(manifestOf({ retention: tenDays }), { 'dfs://d': {} }, part)).toEqual([]);
  expect(rulesOf(manifestOf({}), { 'dfs://d': { retention: tenDays } }, part)).toEqual(['RESTORE-RETENTION']);
});

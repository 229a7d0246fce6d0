import { expect, test } from 'vitest';
import { fingerprintOf } from '@/lib/change-control/fingerprint';
import type { ExaminedIntent } from '@/lib/change-control/intent';
import type { DatedChunk, DatedDatabase, DateLevel } from '@/lib/cluster/time-partitions/types';
import { openQuestions, tokensOf, wordFor } from '@/lib/core/findings/consent';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { decide } from '@/lib/operations/operation';
import { stepsOf } from '@/lib/runs/find-steps';
import { mayHaveExpired } from '@/lib/table-backups/restore-points/expired-partitions';
import { caseOf } from '@/lib/testing/case';
import { amountOf, notHeldOf, piecesOf, tableLosses } from '../loss/amounts';
import type { Replication } from '../loss/types';
import { retentionBlockers } from './blockers';
import { changeOf } from './change';
import { setRetention } from './operation';
import { setRetentionPolicy } from './set-policy';

const DAY = 86_400_000;
const TODAY = Date.parse('2027-01-03');
const known = {
  cluster: {
    id: 'c',
    name: 'demo',
    installDir: '/opt/ddb',
    spec: standaloneSpec({ name: 'P1', address: '10.0.0.1' }, 8848),
  },
  hosts: [{ id: 'h', address: '10.0.0.1' }],
};
const level = (type: string, kind: DateLevel['kind'] = 'VALUE'): DateLevel => ({
  level: 1,
  kind,
  type,
  keys: [],
});

function chunkAged(days: number): DatedChunk {
  const start = TODAY - days * DAY;
  return {
    id: String(days),
    tables: [{ name: 'ticks', rows: 10 }],
    partition: `/Key0/${new Date(start).toISOString().slice(0, 10).replaceAll('-', '')}`,
    index: 'a',
    span: { start, end: start + DAY },
    version: 1,
    state: 'COMPLETE',
    isReadOnly: false,
    replicas: [{ node: 'n', bytes: 100, isCold: false }],
  };
}

const keeping = (days: number, more = {}) => ({ retention: { hours: days * 24, dimension: 1, ...more } });

function setting(
  days: number,
  given: Partial<DatedDatabase> = {},
  { version = '3.00.2', replication = { role: 'none' } as Replication } = {},
) {
  const db: DatedDatabase = {
    database: 'dfs://d',
    now: TODAY + DAY / 2,
    scheme: [],
    engine: 'OLAP',
    sharesChunks: false,
    tables: ['ticks'],
    dimensionTables: [],
    dates: level('DATE'),
    replicationFactor: 1,
    chunks: [0, 29, 30, 35, 100].map(chunkAged),
    missed: [],
    ...given,
  };
  const change = changeOf(db, days * 24);
  const blockers = retentionBlockers(db, change, version);
  const loss = {
    ...amountOf(change.doomed),
    database: db.database,
    tables: tableLosses(change.doomed),
    replication,
    restorePoints: [],
    notHeld: notHeldOf(piecesOf(change.doomed)),
    unreadPoints: [],
  };
  const facts = blockers.length > 0 ? { blockers } : { blockers, found: { db, change, loss } };
  const { findings, plan } = decide(setRetention, caseOf(known, { database: db.database, days }, facts));
  const args = stepsOf(plan, setRetentionPolicy)[0]?.args;
  return {
    findings,
    args,
    rules: findings.map(({ rule }) => rule),
    word: wordFor(findings, 'demo'),
    needsAdministrator: args && setRetentionPolicy.needsAdministrator?.(args),
    doomed: change.doomed.map(({ id }) => Number(id)),
    fingerprint: fingerprintOf({ work: () => plan } as ExaminedIntent),
  };
}

const DELETING = { word: 'dfs://d', needsAdministrator: true };

test('a first policy goes by the date level, and tells what goes from what DolphinDB overlooks', () => {
  const first = setting(30);
  expect(first).toMatchObject({
    ...DELETING,
    doomed: [30, 35],
    args: { after: { hours: 720, dimension: 1 } },
    rules: ['RETENTION-DELETES', 'LOSS-NOT-BACKED-UP', 'LOSS-TABLES', 'RETENTION-OVERLOOKED'],
  });
  expect(first.findings[0]?.message.en).toMatch(
    /2 partitions, 2026-11-29 to 2026-12-04.*whole database.*freezes/,
  );
  expect(first.findings[3]?.message.en).toContain('1 partition, 2026-09-25');
});

test('a first or shorter retention counts as deleting before any partition is due', () => {
  for (const given of [{}, keeping(999)])
    expect(setting(365, given)).toMatchObject({ ...DELETING, doomed: [], rules: ['RETENTION-DELETES'] });
});

test('a longer retention keeps the cold age, and deletes only if it reaches overlooked partitions', () => {
  const given = keeping(30, { hoursToCold: 48 });
  expect(setting(32, given)).toMatchObject({
    word: undefined,
    needsAdministrator: false,
    args: { after: { hours: 768, dimension: 1, hoursToCold: 48 } },
    rules: ['RETENTION-LENGTHENS', 'RETENTION-OVERLOOKED'],
  });
  expect(setting(95, given)).toMatchObject({ ...DELETING, doomed: [100] });
  const covering = setting(101, given);
  expect(covering).toMatchObject({
    needsAdministrator: false,
    rules: ['RETENTION-LENGTHENS', 'RETENTION-COVERS-AGAIN'],
  });
  expect(covering.findings[1]?.message.en).toContain('from 2027-01-04');
});

test.each<[string, number, Partial<DatedDatabase>]>([
  ['UNCHANGED', 30, keeping(30)],
  ['NOT-WHOLE-DAYS', 1.5, {}],
  ['TOO-LONG', 36_501, {}],
  ['NEAR-COLD-AGE', 9, keeping(30, { hoursToCold: 48 })],
  ['NO-DATES', 30, { dates: undefined }],
  ['SCHEME-UNSUPPORTED', 30, { dates: level('DATE', 'RANGE') }],
  ['SCHEME-UNSUPPORTED', 30, { dates: level('MONTH') }],
  ['SCHEME-UNCERTAIN', 60, keeping(30, { dimension: 0 })],
  ['SCHEME-UNCERTAIN', 30, { doubt: { en: 'Odd.', zh: '异常。' } }],
  ['NODE-MISSING', 30, { missed: [{ node: 'n2', why: { en: 'Down.', zh: '已停止。' } }] }],
])('RETENTION-%s blocks', (rule, days, given) => {
  expect(setting(days, given)).toMatchObject({ rules: [`RETENTION-${rule}`], args: undefined });
});

test('what lies just within those limits has a plan', () => {
  const missed = [{ node: 'n2', why: { en: 'Down.', zh: '已停止。' } }];
  const allowed = [
    setting(10, keeping(30, { hoursToCold: 48 })),
    setting(1.5, { dates: level('DATEHOUR') }),
    setting(30, { dates: level('MONTH'), chunks: [] }, { version: '3.00.6' }),
    setting(36_500, { ...keeping(30), missed }),
  ];
  expect(allowed.map(({ args }) => args?.after.hours)).toEqual([240, 36, 720, 876_000]);
});

test('a replicated database names its slaves, without promising what they do', () => {
  const replication: Replication = { role: 'master', isReplicated: true, slaves: ['10.0.0.9:8990'] };
  const { findings } = setting(30, {}, { replication });
  expect(findings.filter(({ rule }) => rule.endsWith('REPLICATED'))).toMatchObject([
    { accept: 'read', message: { en: expect.stringMatching(/10\.0\.0\.9:8990.*does not document/) } },
  ]);
});

test.each([
  ['a lengthening', 400, keeping(200), keeping(300)],
  ['a lengthening that has become a shortening', 400, keeping(200), keeping(500)],
  ['a shortening', 200, keeping(300), keeping(300, { hoursToCold: 48 })],
  ['a first policy', 200, {}, keeping(300)],
])('neither consent nor approval of %s covers a policy that has changed since', (_, days, was, is) => {
  const reviewed = setting(days, was);
  const now = setting(days, is);
  const consent = { accepted: tokensOf(reviewed.findings), word: 'dfs://d', routine: true };
  expect(openQuestions(reviewed.findings, consent, 'demo')).toEqual([]);
  expect(openQuestions(now.findings, consent, 'demo')).toHaveLength(1);
  expect(now.fingerprint).not.toBe(reviewed.fingerprint);
});

test('between two backups, a policy explains only the partitions that came within its ten days', () => {
  const at = (days: number) => new Date(TODAY - days * DAY).toISOString();
  const explained = (later: object) =>
    [5, 31, 55, 100].filter((age) =>
      mayHaveExpired(chunkAged(age).partition, { takenAt: at(20) }, { takenAt: at(0), ...later }),
    );
  expect(explained(keeping(30))).toEqual([31, 55]);
  expect(explained({ retention: null })).toEqual([]);
});

import { expect, test } from 'vitest';
import type { DatedChunk, DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { openQuestions, tokenOf, tokensOf, unapproved, wordFor } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { publicError } from '@/lib/core/http/http';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { decide } from '@/lib/operations/operation';
import { amountOf, notHeldOf, piecesOf, tableLosses } from '@/lib/partitions/loss/amounts';
import type { Loss } from '@/lib/partitions/loss/types';
import type { ListedChunk } from '@/lib/protocols/dolphindb/replicas';
import { stepsOf } from '@/lib/runs/find-steps';
import { caseOf } from '@/lib/testing/case';
import { dropReviewed } from './action';
import { replicaFindings } from './obstacles';
import { dropPartitions } from './operation';
import { select } from './selection';

const DB = 'dfs://market';
const hosts = [{ id: 'h1', name: 'P1', address: '192.0.2.1' }];
const cluster = { id: 'c1', name: 'prod', installDir: '/opt/dolphindb', spec: defaultHaSpec(hosts) };

const chunk = (month: number, more: Partial<DatedChunk> = {}): DatedChunk => ({
  id: `c${month}`,
  tables: [{ name: 'ticks', rows: 10 }],
  partition: `/20260${month}M`,
  index: 'a',
  span: { start: Date.UTC(2026, month - 1), end: Date.UTC(2026, month) },
  version: 1,
  state: 'COMPLETE',
  isReadOnly: false,
  replicas: [
    { node: 'dn1', bytes: 100, isCold: month === 1 },
    { node: 'dn2', bytes: 100, isCold: month === 1 },
  ],
  ...more,
});
const months = [1, 2, 3, 4].map((month) => chunk(month));

function reviewed(before: string, change: Partial<DatedDatabase> = {}, more: Partial<Loss> = {}) {
  const db: DatedDatabase = {
    database: DB,
    now: Date.UTC(2026, 5, 15, 12),
    scheme: [{ type: 'VALUE', partitionColumnType: 7, partitionSchema: [], size: 0 }],
    engine: 'OLAP',
    sharesChunks: false,
    tables: ['ticks'],
    dimensionTables: ['codes'],
    dates: { level: 0, kind: 'VALUE', type: 'MONTH' },
    replicationFactor: 2,
    chunks: months,
    missed: [],
    ...change,
  };
  const selection = select(db, new Map([['a', 'ticks']]), before);
  const loss: Loss = {
    database: DB,
    ...amountOf(selection.chunks),
    tables: tableLosses(selection.chunks),
    replication: { role: 'none' },
    restorePoints: [],
    notHeld: [],
    unreadPoints: [],
    ...more,
  };
  const facts = { obstacles: [], found: { db, selection, loss, exposed: [] } };
  const decided = decide(dropPartitions, caseOf({ cluster, hosts }, { database: DB, before }, facts));
  return { ...decided, loss, rules: decided.findings.map(({ rule }) => rule) };
}

test('the plan rehearses, then drops exactly the partitions that end by the date', () => {
  const { plan, rules, loss, findings } = reviewed('2026-03-31');
  expect(plan.stages.map(({ key }) => key)).toEqual(['rehearse-drop', 'drop-partitions']);
  expect(stepsOf(plan, dropReviewed)[0]?.args.tables).toEqual([
    {
      table: 'ticks',
      index: 'a',
      chunks: [
        { id: 'c1', partition: '/202601M', version: 1 },
        { id: 'c2', partition: '/202602M', version: 1 },
      ],
    },
  ]);
  expect(loss).toMatchObject({ rows: 20, hotBytes: 200, coldBytes: 200 });
  expect(rules).toEqual([
    'DROP-PARTITIONS',
    'LOSS-TABLES',
    'LOSS-COLD',
    'DROP-REACHES-PAST',
    'DROP-DIMENSION-TABLES',
  ]);
  expect(findings[1]?.message.en).toContain('ticks: 2 partitions, 2026-01-01 to 2026-02-28, 20 rows');
  expect(wordFor(findings, 'prod')).toBe(DB);
});

test.each<[string, string, Partial<DatedDatabase>, Partial<Loss>]>([
  ['DROP-FUTURE', '2026-06-16', {}, {}],
  ['DROP-NOTHING', '2026-01-31', {}, {}],
  ['DROP-NO-DATES', '2026-03-01', { dates: undefined }, {}],
  ['DROP-SCHEME-UNCLEAR', '2026-03-01', { doubt: { en: 'Odd.', zh: '异常。' } }, {}],
  ['DROP-SCHEME-UNCLEAR', '2026-03-01', { chunks: [chunk(1, { partition: '/2026%' })] }, {}],
  ['DROP-SCHEME-UNCLEAR', '2026-03-01', { chunks: [chunk(1, { partition: '/202601M/x' })] }, {}],
  ['DROP-SCHEME-UNCLEAR', '2026-03-01', { chunks: [chunk(1, { index: 'b' })] }, {}],
  ['DATA-NODE-SILENT', '2026-03-01', { missed: [{ node: 'dn2', why: { en: 'Down.', zh: '停止。' } }] }, {}],
  ['DROP-ON-SLAVE', '2026-03-01', {}, { replication: { role: 'slave' } }],
  ['DROP-REPLICATION-UNKNOWN', '2026-03-01', {}, { replication: { role: 'unknown' } }],
])('%s blocks it (%#)', (rule, before, change, loss) => {
  const { findings, plan } = reviewed(before, change, loss);
  expect([findings.filter(forbids).map((each) => each.rule), plan.stages]).toEqual([[rule], []]);
});

test.each(['2026-01-01', '2026.01.01', '2026/1/1', '20260101', '2026.01M'])('%s is a date', (before) => {
  expect(dropPartitions.input.parse({ clusterId: 'c1', database: DB, before }).before).toBe('2026-01-01');
});

test.each(['2026.02.30', '1/2/2026', '202611', undefined])('%s is refused with an example', (before) => {
  const { error } = dropPartitions.input.safeParse({ clusterId: 'c1', database: DB, before });
  expect(publicError(error).fields?.before?.en).toContain('such as 2026.01.31');
});

test('a LIST of dates is named as such', () => {
  const scheme = [{ type: 'LIST', partitionColumnType: 6, partitionSchema: [], size: 0 }];
  expect(reviewed('2026-03-01', { dates: undefined, scheme }).findings[0]?.message.en).toContain(
    'a LIST of dates',
  );
});

test('a copy that may be older is named, but the drop is still a hazard', () => {
  const notHeld = [{ table: 'ticks', partitions: 1, months: ['2026-02'] }];
  const hazard = (olderPoints: string[]) =>
    reviewed('2026-03-01', {}, { notHeld, olderPoints }).findings.find(
      ({ rule }) => rule === 'LOSS-NOT-BACKED-UP',
    );
  expect(hazard([])?.message.en).toContain('cannot bring them back');
  expect(hazard(['p1'])).toMatchObject({
    accept: 'read',
    message: { en: expect.stringMatching(/p1 may have an older copy.*would be lost\.$/) },
  });
});

test('a range without a backup is named up to its last month', () => {
  const notHeld = notHeldOf(
    piecesOf([chunk(1, { span: { start: Date.UTC(2025, 6), end: Date.UTC(2026, 0) } })]),
  );
  expect(reviewed('2026-03-01', {}, { notHeld }).findings[1]?.message.en).toContain('2025-07 to 2025-12');
});

test.each<[string, string, Partial<Loss>]>([
  ['DROP-ALL-ROWS', '2026-06-15', {}],
  [
    'LOSS-REPLICATED',
    '2026-03-01',
    { replication: { role: 'master', isReplicated: true, slaves: ['10.0.0.9:8900'] } },
  ],
  ['LOSS-REPLICATED', '2026-03-01', { replication: { role: 'master' } }],
  ['LOSS-NOT-BACKED-UP', '2026-03-01', { notHeld: [{ table: 'ticks', partitions: 1, months: ['2026-02'] }] }],
])('%s needs a confirmation of its own (%#)', (rule, before, loss) => {
  const { findings } = reviewed(before, {}, loss);
  const consent = { accepted: findings.slice(0, 1).map(tokenOf), word: DB, routine: true };
  expect(openQuestions(findings, consent, 'prod').map((each) => each.rule)).toEqual([rule]);
});

test.each([
  ['written', [chunk(1, { version: 2 }), ...months.slice(1)]],
  ['created again', [chunk(1, { id: 'new' }), ...months.slice(1)]],
  ['added', [chunk(0), ...months]],
])('no form of confirmation covers a partition that was %s since the review', (_, chunks) => {
  const { findings: seen } = reviewed('2026-03-01');
  const open = ({ findings }: ReturnType<typeof reviewed>) =>
    [
      openQuestions(findings, { accepted: seen.map(tokenOf), word: DB, routine: true }, 'prod'),
      openQuestions(findings, { accepted: tokensOf(seen), word: DB }, 'prod'),
      unapproved(findings, seen),
    ].map(({ length }) => length);
  expect(open(reviewed('2026-03-01', { chunks }))).toEqual([1, 1, 1]);
  expect(open(reviewed('2026-03-01'))).toEqual([0, 0, 0]);
});

test('newer writes, other sizes and a newer backup leave the plan, and so its approval, as it was', () => {
  const chunks = [chunk(4, { version: 9 }), chunk(2, { replicas: [] }), chunk(1)];
  const restorePoints = [{ id: 'later', takenAt: '2026-06-15T00:00:00Z', tables: ['ticks'], partitions: 2 }];
  expect(reviewed('2026-03-01', { chunks }, { restorePoints }).plan).toEqual(reviewed('2026-03-01').plan);
});

const replica = (alias: string, more = {}) => ({ alias, version: 2, corrupted: false, ...more });
test.each<[Partial<ListedChunk>, string[], string[]]>([
  [{}, [], []],
  [{ state: 'CONSTRUCTING', version: 3 }, [], []],
  [{ readOnly: true }, ['c'], ['DROP-REPLICAS-MOVING']],
  [{ readOnly: true, replicas: [replica('dn1')] }, [], ['DROP-COLD-REPLICAS']],
  [{ state: 'RECOVERING' }, [], ['DROP-REPLICAS-MOVING']],
  [{ replicas: [replica('dn1')] }, [], ['DROP-REPLICAS-UNSOUND']],
  [{ replicas: [replica('dn1'), replica('dn2', { version: 1 })] }, [], ['DROP-REPLICAS-UNSOUND']],
  [{ replicas: [replica('dn1'), replica('dn2', { corrupted: true })] }, [], ['DROP-REPLICAS-UNSOUND']],
])('replicas %j with tasks %j give %j', (change, tasks, rules) => {
  const replicas = [replica('dn1'), replica('dn2')];
  const listed = {
    id: 'c',
    path: '/m/1/a',
    version: 2,
    state: 'COMPLETE',
    replicas,
    readOnly: false,
    updated: '',
  };
  expect(replicaFindings([{ ...listed, ...change }], new Set(tasks), 2).map(({ rule }) => rule)).toEqual(
    rules,
  );
});

import { expect, test } from 'vitest';
import { chunksBefore } from '@/lib/cluster/time-partitions/choose';
import { keySpan, rangeSpan } from '@/lib/cluster/time-partitions/spans';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { barsOf, totalOf } from './bars';
import { agesOf, lastDayOf } from './figures';

const now = Date.parse('2027-01-31T12:00:00Z');

const databaseOf = (type: string, names: string[], days?: number) =>
  ({
    database: 'dfs://d',
    now,
    missed: [],
    retention: days && { hours: days * 24, dimension: 0 },
    chunks: names.map((name, index) => ({
      partition: `/${name}`,
      span: keySpan(name, type) ?? rangeSpan(name, type),
      tables: [{ name: 't', rows: 3 }],
      replicas: ['n1', 'n2'].map((node) => ({ node, bytes: 10, isCold: index === 0 })),
    })),
  }) as unknown as DatedDatabase;

test('months add up all replicas, hot and cold apart, and leave out what has no date', () => {
  const { months, undated } = agesOf(databaseOf('DATE', ['20261130', '20261201', '20261101', 'odd']));
  expect(months).toEqual([
    { month: '2026-11', partitions: 2, rows: 6, hotBytes: 20, coldBytes: 20 },
    { month: '2026-12', partitions: 1, rows: 3, hotBytes: 20, coldBytes: 0 },
  ]);
  expect(undated.partitions).toBe(1);
});

test('a range counts in its last month, so a month’s start frees what the earlier bars show', () => {
  const { months } = agesOf(databaseOf('DATE', ['20260101_20260401', '20260401_20260702']));
  expect(months.map(({ month }) => month)).toEqual(['2026-03', '2026-07']);
});

test.each([
  ['DATE', ['20261201', '20270110', '20270111', '20270120', '20270121'], 4, 2, '2027-01-21'],
  ['DATE', ['20261201', '20270125'], 1, 1, '2026-12-02'],
  ['DATEHOUR', ['20261201T09', '20270125T09'], 1, 1, '2026-12-02'],
  ['MONTH', ['202001M', '202612M', '202701M'], 2, 0, '2027-01-01'],
])('ten days of retention leave old %s partitions: %j', (type, names, partitions, overlooked, before) => {
  const db = databaseOf(type, names, 10);
  expect(agesOf(db).overdue).toMatchObject({ partitions, before, overlooked: { partitions: overlooked } });
  expect(chunksBefore(db, Date.parse(before)).chunks).toHaveLength(partitions);
});

test('nothing is overdue without a policy, or within it', () => {
  expect(agesOf(databaseOf('DATE', ['20200101'])).overdue).toBeUndefined();
  expect(agesOf(databaseOf('DATE', ['20270121'], 10)).overdue).toBeUndefined();
});

test('partitions reach as far as the level that ends first', () => {
  const values = { level: 0, kind: 'VALUE' as const, type: 'MONTH', keys: ['2027.01M', '2027.02M'] };
  expect(lastDayOf([values])).toBe('2027-02-28');
  expect(lastDayOf([values, { ...values, kind: 'RANGE' }])).toBe('2027-01-31');
});

test('a long history folds its oldest years, and loses nothing', () => {
  const months = Array.from({ length: 38 }, (_, index) => ({
    month: new Date(Date.UTC(2024, index)).toISOString().slice(0, 7),
    partitions: 1,
    rows: 2,
    hotBytes: index,
    coldBytes: 1,
  }));
  const bars = barsOf(months);
  expect(bars.slice(0, 3).map(({ label, start }) => `${label} ${start}`)).toEqual([
    '2024 2024-01-01',
    '2025 2025-01-01',
    '2026-01 2026-01-01',
  ]);
  expect(totalOf(bars)).toEqual(totalOf(months));
});

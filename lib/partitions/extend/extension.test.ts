import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fingerprintOf } from '@/lib/change-control/fingerprint';
import type { ExaminedIntent } from '@/lib/change-control/intent';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { decide } from '@/lib/operations/operation';
import type { TimeKeys } from '@/lib/protocols/dolphindb/time-levels';
import { stepsOf } from '@/lib/runs/find-steps';
import { caseOf } from '@/lib/testing/case';
import { addTimePartitions, keysToSend } from './add-partitions';
import { extendPartitions } from './operation';

const DAY = 86_400_000;
const NOW = Date.parse('2027-01-03T10:00Z');
const spec = standaloneSpec({ name: 'P1', address: '10.0.0.1' }, 8848);
const known = {
  cluster: { id: 'c', name: 'demo', installDir: '/opt/dolphindb', spec },
  hosts: [{ id: 'h', address: '10.0.0.1' }],
};
const standing = { exists: true, isSlave: false, version: '3.00.2' };
const keyOf = (time: number) => new Date(time).toISOString().slice(0, 10).replaceAll('-', '.');
const dates = (kind: TimeKeys['kind'], keys: string): TimeKeys => ({
  level: 0,
  kind,
  type: keys.endsWith('M') ? 'MONTH' : 'DATE',
  keys: keys.split(' '),
});

function extend(levels: TimeKeys[], until?: string, { now = NOW, addsValues = false, ...more } = {}) {
  const facts = { standing: { ...standing, ...more }, scheme: { now, levels, addsValues } };
  const it = caseOf(known, { database: 'dfs://d', until }, facts);
  const { findings, plan } = decide(extendPartitions, it);
  const steps = stepsOf(plan, addTimePartitions).map(({ args }) => args);
  const sent = (found = levels) => steps.flatMap((args) => keysToSend(args, found));
  return {
    findings,
    rules: findings.map(({ rule }) => rule),
    plan,
    sent,
    shown: extendPartitions.show?.(it),
  };
}

test.each([
  ['weeks', '2026.12.18 2026.12.25 2027.01.01', '2027-01-08', '2027.01.01 2027.01.08 2027.01.15'],
  ['months from the 15th', '2026.12.15 2027.01.15', '2027-02-20', '2027.01.15 2027.02.15 2027.03.15'],
  ['28 days that match February', '2027.01.04 2027.02.01 2027.03.01', '2027-03-01', '2027.03.01 2027.03.29'],
  [
    'months after a short last range',
    '2026.11.01 2026.12.01 2027.01.01 2027.01.10',
    '2027-02-01',
    '2027.01.10 2027.02.01 2027.03.01',
  ],
  [
    'days after a long last range',
    '2026.12.01 2026.12.02 2026.12.03 2027.02.01',
    '2027-02-01',
    '2027.02.01 2027.02.02',
  ],
  ['a year after a catch-all range', '1970.01.01 2027.01.01', '2027-06-01', '2027.01.01 2028.01.01'],
  ['quarters', '2026.10M 2027.01M', '2027-04-01', '2027.01.01 2027.04.01 2027.07.01'],
])('ranges continue in %s', (_, keys, until, bounds) => {
  expect(
    extend([dates('RANGE', keys)], until)
      .sent()
      .map(keyOf)
      .join(' '),
  ).toBe(bounds);
});

test('values fill the gaps ahead, and leave those in the past', () => {
  const { sent, findings } = extend(
    [dates('VALUE', '2026.12.01 2027.01.01 2027.01.04 2099.12.31')],
    '2027-01-05',
  );
  expect(sent().map(keyOf)).toEqual(['2027.01.02', '2027.01.03', '2027.01.05']);
  expect(findings[0]?.message.en).toMatch(/3 partitions of 1 day .* 2027-01-02 .* 2027-01-06\. Gaps .* 3 of/);
});

test('the default is a year from the node’s date, for every time level', () => {
  const months = { ...dates('RANGE', '2026.12M 2027.01M'), level: 2 };
  expect(extend([dates('VALUE', '2027.01.03'), months]).shown).toMatchObject({
    until: '2028-01-03',
    additions: [
      { level: 0, count: 365 },
      { level: 2, count: 13 },
    ],
  });
});

test('what cannot or need not be extended has no plan', () => {
  const days = [dates('VALUE', '2027.01.03')];
  const refused = [
    extend([]),
    extend(days, '2027-01-03'),
    extend([dates('RANGE', '2027.01.01')]),
    extend([dates('VALUE', ' 2027.01.01')]),
    extend(days, undefined, { isSlave: true } as object),
    extend(days, undefined, { exists: false } as object),
  ];
  expect(refused.flatMap(({ rules }) => rules)).toEqual([
    'EXTEND-NO-TIME-LEVEL',
    'EXTEND-NOTHING',
    'EXTEND-SCHEME-UNCERTAIN',
    'EXTEND-SCHEME-UNCERTAIN',
    'DATABASE-ON-SLAVE',
    'DATABASE-UNKNOWN',
  ]);
  expect(refused.flatMap(({ plan }) => plan.stages)).toEqual([]);
});

test.each(['VALUE', 'RANGE'] as const)('the limit names the latest date that fits a %s level', (kind) => {
  const level: TimeKeys = { level: 0, kind, type: 'DATEHOUR', keys: ['2027.01.03T06', '2027.01.03T07'] };
  const { findings } = extend([level], '2999-01-01');
  const latest = /limit is (.*)\./.exec(findings[0]?.message.en ?? '')?.[1] ?? '';
  expect(extend([level], latest).rules).toEqual(['EXTEND-ADDS']);
  const next = new Date(Date.parse(latest) + DAY).toISOString().slice(0, 10);
  expect(extend([level], next).rules).toEqual(['EXTEND-TOO-MANY']);
});

test('the review says when DolphinDB adds the values by itself', () => {
  const rules = (kind: TimeKeys['kind']) =>
    extend([dates(kind, '2027.01.02 2027.01.03')], undefined, { addsValues: true }).rules;
  expect(rules('VALUE')).toEqual(['EXTEND-ADDS', 'EXTEND-AUTOMATIC']);
  expect(rules('RANGE')).toEqual(['EXTEND-ADDS']);
});

test('an approval outlasts the day, but not another width', () => {
  const print = (level: TimeKeys, now = NOW) =>
    fingerprintOf({ work: () => extend([level], undefined, { now }).plan } as ExaminedIntent);
  expect(print(dates('VALUE', '2027.01.03 2027.01.04'), NOW + DAY)).toBe(print(dates('VALUE', '2027.01.03')));
  expect(print(dates('RANGE', '2027.01.01 2027.01.08'))).not.toBe(
    print(dates('RANGE', '2027.01.01 2027.02.01')),
  );
});

test('the step continues its own ranges, and refuses those that were not reviewed', () => {
  const { sent } = extend([dates('RANGE', '2026.12.01 2027.01.01')], '2027-02-10');
  expect(sent([dates('RANGE', '2026.12.01 2027.01.01 2027.02.01')]).map(keyOf)).toEqual([
    '2027.02.01',
    '2027.03.01',
  ]);
  expect(sent([dates('RANGE', '2026.12.01 2027.01.01 2030.01.01')])).toEqual([]);
  for (const other of [dates('RANGE', '2026.12.01 2027.01.01 2027.01.09'), dates('VALUE', '2027.01.01')])
    expect(() => sent([other])).toThrow('EXTEND-CHANGED');
});

// The models count whole days from today.
const timeOf = (day: number) => Date.parse('2027-01-03') + day * DAY;
const levelOf = (kind: TimeKeys['kind'], days: number[]) =>
  dates(kind, days.map(timeOf).map(keyOf).sort().join(' '));
const untilOf = (day: number) => keyOf(timeOf(day)).replaceAll('.', '-');
const SEEDED = { seed: 99, numRuns: 150 };

test('the values added are the missing days up to the date, and a second run adds none', () => {
  const days = fc.uniqueArray(fc.integer({ min: -60, max: 60 }), { minLength: 1, maxLength: 80 });
  fc.assert(
    fc.property(days, fc.integer({ min: -70, max: 400 }), (have, until) => {
      const past = have.filter((day) => day <= 0);
      const wanted: number[] = [];
      for (let day = past.length > 0 ? Math.max(...past) : Math.min(...have); day <= until; day++)
        if (!have.includes(day)) wanted.push(day);
      const { sent, shown } = extend([levelOf('VALUE', have)], untilOf(until));
      expect(sent()).toEqual(wanted.map(timeOf));
      expect(shown?.additions[0]?.count ?? 0).toBe(wanted.length);
      expect(sent([levelOf('VALUE', [...have, ...wanted])])).toEqual([]);
    }),
    SEEDED,
  );
});

test('the ranges added keep the regular width, and just cover the date', () => {
  const int = (min: number, max: number) => fc.integer({ min, max });
  fc.assert(
    fc.property(
      int(-90, 30),
      int(1, 27),
      int(3, 9),
      int(0, 40),
      int(-70, 400),
      (first, width, n, odd, until) => {
        const regular = Array.from({ length: n }, (_, i) => first + i * width);
        const have = [...new Set([...regular, first + (n - 1) * width + odd])];
        const bounds = have.slice(-1);
        for (let day = Math.max(...have) + 1; Math.max(...bounds) <= until; day++)
          if ((day - first) % width === 0) bounds.push(day);
        const { sent, shown } = extend([levelOf('RANGE', have)], untilOf(until));
        expect(sent()).toEqual(bounds.length > 1 ? bounds.map(timeOf) : []);
        expect(shown?.additions[0]?.count ?? 0).toBe(bounds.length - 1);
        expect(sent([levelOf('RANGE', [...have, ...bounds.slice(1)])])).toEqual([]);
      },
    ),
    SEEDED,
  );
});

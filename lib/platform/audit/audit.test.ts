import { expect, test } from 'vitest';
import { noFormula } from '@/lib/core/format/csv';
import { dayBegins, zoned } from '@/lib/core/format/zones';
import { auditPairs, auditRemarks, auditSentence } from './sentences';

test('formats an audit entry as a localised sentence, with its other details as label-value pairs', () => {
  const row = {
    action: 'run.create',
    objectName: 'prod',
    details: { runId: 'r1', kind: 'restart', title: { en: 'Restart d1', zh: '重启 d1' }, hosts: ['a', 'b'] },
  };
  expect(auditSentence(row, 'en')).toBe('Start “Restart d1”');
  expect(auditSentence(row, 'zh')).toBe('发起“重启 d1”');
  expect(auditPairs(row, 'en')).toEqual([['Hosts', 'a, b']]);
  expect(auditSentence({ action: 'host.create' }, 'en')).toBe('Add host …');
  expect(auditPairs({ action: 'x', details: { newThing: true } }, 'zh')).toEqual([['New thing', '是']]);
});

test('empty values leave no stray labels or commas', () => {
  const details = { config: { selection: [], cron: '', keepDaily: 7 }, hosts: ['', 'a'] };
  expect(auditPairs({ action: 'x', details }, 'en')).toEqual([
    ['Settings', 'Daily backups kept: 7'],
    ['Hosts', 'a'],
  ]);
});

test('exported times include the UTC offset, days start in the user’s time zone, and formulas are escaped', () => {
  const at = Date.parse('2026-03-29T00:30:00Z');
  expect(zoned(at, 'Asia/Kolkata')).toBe('2026-03-29 06:00:00 +05:30');
  expect(zoned(at, 'America/New_York')).toBe('2026-03-28 20:30:00 -04:00');
  // Daylight saving time starts in Berlin on this day.
  expect(new Date(dayBegins('2026-03-29', 'Europe/Berlin')).toISOString()).toBe('2026-03-28T23:00:00.000Z');
  expect(new Date(dayBegins('2026-03-30', 'Europe/Berlin')).toISOString()).toBe('2026-03-29T22:00:00.000Z');
  // Santiago skips midnight on this day.
  expect(zoned(dayBegins('2026-09-06', 'America/Santiago'), 'America/Santiago')).toBe(
    '2026-09-06 01:00:00 -03:00',
  );
  expect(['=1+1', '-2', '@x', 'a=1'].map(noFormula)).toEqual(["'=1+1", "'-2", "'@x", 'a=1']);
});

test('puts no comma after a sentence, and translates the name of a token’s user', () => {
  const note = [
    { en: 'First.', zh: '第一。' },
    { en: 'Second.', zh: '第二。' },
  ];
  const row = { action: 'host.create', details: { note, user: 'carol (API token ci)' } };
  const values = (locale: 'en' | 'zh') => auditPairs(row, locale).map(([, value]) => value);
  expect(values('en')).toEqual(['First. Second.', 'carol (API token ci)']);
  expect(values('zh')).toEqual(['第一。第二。', 'carol（API 令牌 ci）']);
});

test('a Chinese name gets no spaces around it in a Chinese sentence', () => {
  const sentence = (objectName: string): string => auditSentence({ action: 'host.create', objectName }, 'zh');
  expect(sentence('db1')).toContain(' db1');
  expect(sentence('上海 一号机')).toBe(sentence('db1').replace(/ db1 ?/, '上海 一号机'));
});

test('shows changes with both values, and names as they are', () => {
  const changes = [
    { field: ['clusters', 'backup'], before: 'viewer', after: null },
    { field: ['configuration', 'maxMemSize'], before: null, after: '8' },
    { field: ['members'], before: [], after: [{ prodEast: true, constructor: 1 }] },
  ];
  expect(
    auditPairs({ action: 'x', details: { changes } }, 'zh').map(([label, value]) => [
      label.split(' › ').at(-1),
      value,
    ]),
  ).toEqual([
    ['backup', 'viewer → 无'],
    ['maxMemSize', '无 → 8'],
    ['成员', '无 → prodEast：是、constructor：1'],
  ]);
  const rescan = { action: 'cluster.rescan', details: { changes: [{ node: 'dn1' }] } };
  expect(auditPairs(rescan, 'en')).toEqual([['Changes', 'Node: dn1']]);
});

test('the first line has the replaced values, but not every field of a new object', () => {
  const remarks = (before: unknown): string[] =>
    auditRemarks(
      { action: 'x', details: { changes: [{ field: ['role'], before, after: 'operator' }] } },
      'en',
    );
  expect([remarks('viewer'), remarks(null)]).toEqual([['Role: viewer → operator'], []]);
});

test('the first line has an environment that was set for the first time', () => {
  const details = { changes: [{ field: ['environment'], before: null, after: 'production' }] };
  expect(auditRemarks({ action: 'cluster.environment', details }, 'en')).toEqual([
    'Environment: none → Production',
  ]);
});

test('a refusal names its object, the attempted action and the invalid fields', () => {
  const details = { object: 'anna', code: 'INVALID', invalid: ['isAdmin'] };
  const refused = { action: 'account.create', objectName: 'prod', details };
  expect(auditSentence(refused, 'en')).toBe('Create account anna');
  expect(auditPairs(refused, 'en')).toEqual([
    ['Error', 'INVALID'],
    ['Invalid fields', 'Administrator'],
  ]);
  expect(auditSentence({ action: 'offsite-copy.create', details }, 'en')).toBe(
    'Copy restore point anna to …',
  );
  const denied = {
    action: 'access.denied',
    objectName: 'olga',
    details: { attempted: 'user.delete', object: 'olga' },
  };
  expect(auditSentence(denied, 'en')).toBe('Attempt a change that is not allowed: Delete user olga');
  expect(auditSentence(denied, 'zh')).toBe('尝试执行不被允许的变更：删除用户 olga');
  expect(auditPairs(denied, 'en')).toEqual([]);
});

test('each change of a user reads differently', () => {
  const all = [{ passwordChanged: true }, { disabled: true }, { disabled: false }, { role: 'viewer' }, {}];
  expect(new Set(all.map((details) => auditSentence({ action: 'user.update', details }, 'en'))).size).toBe(5);
});

test('the entries of a user show each fact once, and a new user’s role on the first line', () => {
  const changes = [{ field: ['role'], before: 'Viewer', after: 'Operator' }];
  const pairs = (details: object) => auditPairs({ action: 'user.update', details }, 'en');
  expect(pairs({ role: 'operator', promoted: true, changes })).toEqual([['Role', 'Viewer → Operator']]);
  expect(pairs({ role: 'operator' })).toEqual([['Role', 'Operator']]);
  expect(pairs({ passwordChanged: true })).toEqual([]);
  expect(auditRemarks({ action: 'user.create', details: { role: 'operator' } }, 'en')).toEqual([
    'Role: Operator',
  ]);
});

test('the first line has a decider’s comment', () => {
  const details = { note: 'CHG-1', comment: 'Go ahead' };
  expect(auditRemarks({ action: 'change.approve', details }, 'en')).toEqual(['Comment: Go ahead']);
});

import { expect, test } from 'vitest';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { policyInput } from '@/lib/testing/table-backups';
import { PolicyInput, policyProblems } from './policy-input';

const problems = (change: object) =>
  Object.keys(policyProblems(PolicyInput.parse(policyInput(change)), ['datanode1']));

test('accepts an ordinary policy', () => {
  expect(problems({ name: '每日', cron: '30 2 * * MON-FRI', directory: '/备份/ddb/' })).toEqual([]);
});

test.each([
  ['name', ' '],
  ['cron', '0 0 30 2 *'],
  ['cron', '* * * * * *'],
  ['drillCron', 'every day'],
  ['timeZone', 'Shanghai'],
  ['timeZone', ''],
  ['directory', '/'],
  ['directory', '/a/../etc'],
  ['directory', '/a"b'],
  ['directory', '/dev/shm'],
  ['nodeAlias', 'controller1'],
  ['keepDaily', -1],
  ['keepWeekly', 1.5],
])('rejects %s = %j', (field, value) => {
  expect(problems({ [field]: value })).toEqual([field]);
});

test('a daily schedule fires once on the days when clocks change', () => {
  for (const day of ['2026-03-28T12:00Z', '2026-10-24T12:00Z']) {
    const first = nextOccurrence('30 2 * * *', 'Europe/Berlin', new Date(day)) as Date;
    const second = nextOccurrence('30 2 * * *', 'Europe/Berlin', first) as Date;
    expect(first.getUTCDate()).toBe(new Date(day).getUTCDate() + 1);
    expect(second.getUTCDate()).toBe(first.getUTCDate() + 1);
  }
});

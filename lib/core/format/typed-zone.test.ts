import { expect, test } from 'vitest';
import { freezesFrom } from '@/lib/change-control/calendar';
import { ChangeRules, SaveRulesInput } from '@/lib/change-control/policy-schema';
import { type PolicyInput, policyProblems } from '@/lib/table-backups/policies/policy-input';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { typedForm } from './offset-zone';
import { storedZoneWarning } from './typed-zone';
import { zoned } from './zones';

const now = new Date('2026-01-05T00:00:00Z');
const windows = [{ days: [1], from: '09:00', to: '15:00' }];
const rules = (timeZone: string) => ({
  approval: false,
  lockDirect: true,
  timeZone,
  windows,
  exceptions: [],
});
const saved = (timeZone: string) => SaveRulesInput.safeParse({ ...rules(timeZone), clusterId: 'c' }).data;

const policy: PolicyInput = {
  name: 'nightly',
  enabled: true,
  selection: [],
  includeSettings: false,
  nodeAlias: 'd1',
  directory: '/backup',
  cron: '0 2 * * *',
  timeZone: 'UTC',
  keepDaily: 1,
  keepWeekly: 0,
  keepMonthly: 0,
  drillCron: '',
  offsiteTargetId: '',
};
const problems = (change: Partial<PolicyInput>) => policyProblems({ ...policy, ...change }, ['d1']);

test.each([
  ['CST', /Asia\/Shanghai.*America\/Chicago/],
  ['cst', /Asia\/Shanghai/],
  ['CST-8', /Asia\/Shanghai/],
  ['IST', /Asia\/Kolkata/],
  ['BST', /Europe\/London/],
  ['EST', /America\/New_York/],
  ['HKT', /Asia\/Hong_Kong/],
  ['ART', /abbreviation/],
  ['Etc/GMT+8', /UTC\+8.*UTC-8/],
  ['Asia/Beijing', /Use Asia\/Shanghai/],
  ['北京时间', /Use Asia\/Shanghai/],
  ['China Standard Time', /Use Asia\/Shanghai/],
  ['new york', /America\/New_York/],
  ['UTC+15', /such as/],
  ['UTC+8:20', /such as/],
  ['', /such as/],
])('the time zone %j is rejected with a suggestion', (timeZone, suggestion) => {
  expect(saved(timeZone)).toBeUndefined();
  expect(problems({ timeZone }).timeZone?.en).toMatch(suggestion);
});

test.each([
  ['UTC+8', '+08:00'],
  ['GMT+08:00', '+08:00'],
  ['utc +8', '+08:00'],
  ['+0800', '+08:00'],
  ['ＵＴＣ＋８', '+08:00'],
  ['UTC−5', '-05:00'],
  ['GMT-8', '-08:00'],
  ['UTC+5:30', '+05:30'],
  ['UTC+0', '+00:00'],
  ['GMT', '+00:00'],
  ['PRC', '+08:00'],
  ['Asia/Kolkata', '+05:30'],
])('freezes and backups in %s follow the offset %s', (timeZone, offset) => {
  const stored = ChangeRules.parse(saved(timeZone));
  expect(zoned(now.getTime(), stored.timeZone).slice(-6)).toBe(offset);
  expect(freezesFrom(stored, now.getTime())[0]?.from).toBe(Date.parse(`2026-01-05T09:00${offset}`));
  expect(problems({ timeZone })).toEqual({});
  expect(nextOccurrence('0 12 * * *', timeZone, now)).toEqual(new Date(`2026-01-05T12:00${offset}`));
});

test.each([
  ['CST', '-06:00'],
  ['Etc/GMT+8', '-08:00'],
])('%s, stored by an older version, keeps its meaning and is flagged', (timeZone, offset) => {
  expect(storedZoneWarning(timeZone, now.getTime())?.en).toContain(`as UTC${offset}`);
  const stored = ChangeRules.parse(rules(timeZone));
  expect(freezesFrom(stored, now.getTime())[0]?.from).toBe(Date.parse(`2026-01-05T09:00${offset}`));
  expect(nextOccurrence('0 12 * * *', timeZone, now)).toEqual(new Date(`2026-01-05T12:00${offset}`));
});

test('a step may start at a number', () => {
  expect(nextOccurrence('0 1/6 * * *', 'UTC', new Date('2026-01-05T02:00Z'))).toEqual(
    new Date('2026-01-05T07:00Z'),
  );
});

test('a cron expression that other schedulers read differently is rejected, but a stored one runs as before', () => {
  expect(problems({ cron: '0 2 */2 * 1' }).cron?.en).toContain('weekday');
  expect(problems({ drillCron: '0 2 1 * */2' }).drillCron?.en).toContain('weekday');
  expect(problems({ cron: '0 0 2 * * ?' }).cron?.en).toContain('seconds');
  for (const cron of ['0 2 */2 * *', '0 2 1 * 1', '0 2 */2 * ?']) expect(problems({ cron })).toEqual({});
  expect(nextOccurrence('0 2 */2 * 1', 'UTC', new Date('2026-01-06'))).toEqual(new Date('2026-01-07T02:00Z'));
});

test('every zone that a browser can report is accepted', () => {
  const zones = [...Intl.supportedValuesOf('timeZone'), 'UTC', 'Etc/GMT-8'].map(typedForm);
  expect(zones.filter((zone) => storedZoneWarning(zone, 0))).toEqual([]);
  expect(zones.at(-1)).toBe('UTC+8');
});

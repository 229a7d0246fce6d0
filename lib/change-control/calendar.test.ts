import { expect, test } from 'vitest';
import { freezeAt, freezesFrom } from './calendar';
import { ChangeRules } from './policy-schema';

const weekdays = [1, 2, 3, 4, 5];
const iso = (at: number | null) => at && new Date(at).toISOString().slice(0, 16);

/** Returns the freeze in force at a UTC time, as UTC times. */
function at(time: string, rules: Partial<ChangeRules>) {
  const now = Date.parse(`${time}Z`);
  const freeze = freezeAt(freezesFrom({ timeZone: 'UTC', windows: [], exceptions: [], ...rules }, now), now);
  return freeze && [iso(freeze.from), iso(freeze.to)];
}

test('a window uses its own time zone, includes its start and excludes its end', () => {
  const rules = { timeZone: 'Asia/Shanghai', windows: [{ days: weekdays, from: '07:00', to: '15:00' }] };
  // Sunday in UTC, Monday in Shanghai.
  expect(at('2027-01-03T23:00', rules)).toEqual(['2027-01-03T23:00', '2027-01-04T07:00']);
  expect(at('2027-01-03T22:59:59', rules)).toBeUndefined();
  expect(at('2027-01-04T07:00', rules)).toBeUndefined();
  expect(at('2027-01-08T23:30', rules)).toBeUndefined();
});

test('a window that spans midnight belongs to the day on which it starts', () => {
  const windows = [{ days: [5], from: '21:00', to: '02:30' }];
  const night = ['2027-01-08T21:00', '2027-01-09T02:30'];
  const open = (day: string) => [{ kind: 'open' as const, from: day, to: day, note: '' }];
  expect(at('2027-01-09T01:00', { windows })).toEqual(night);
  expect(at('2027-01-08T01:00', { windows })).toBeUndefined();
  expect(at('2027-01-09T01:00', { windows, exceptions: open('2027-01-09') })).toEqual(night);
  expect(at('2027-01-09T01:00', { windows, exceptions: open('2027-01-08') })).toBeUndefined();
});

test.each([
  [
    'keeps its wall times after the change',
    'America/New_York',
    '09:30',
    '16:00',
    '2027-03-14T13:30',
    '2027-03-14T20:00',
  ],
  [
    'begins at the skip if its start is skipped',
    'America/New_York',
    '02:30',
    '04:00',
    '2027-03-14T07:00',
    '2027-03-14T08:00',
  ],
  [
    'ends at the skip if its end is skipped',
    'Europe/London',
    '00:00',
    '01:30',
    '2027-03-28T00:00',
    '2027-03-28T01:00',
  ],
  [
    'covers a repeated hour twice',
    'America/New_York',
    '01:15',
    '01:45',
    '2027-11-07T05:15',
    '2027-11-07T06:45',
  ],
  [
    'lasts 25 hours on the long day',
    'Europe/Berlin',
    '00:00',
    '00:00',
    '2027-10-30T22:00',
    '2027-10-31T23:00',
  ],
  [
    'handles a skip at midnight',
    'America/Santiago',
    '00:00',
    '06:00',
    '2027-09-05T04:00',
    '2027-09-05T09:00',
  ],
])('with daylight saving, a window %s', (_, timeZone, from, to, begins, ends) => {
  expect(at(begins, { timeZone, windows: [{ days: [7], from, to }] })).toEqual([begins, ends]);
});

test('frozen days override open days, and adjacent freezes are merged', () => {
  const days = { from: '2026-12-28', to: '2026-12-31', note: '' };
  const exceptions = [
    { kind: 'frozen' as const, ...days },
    { kind: 'open' as const, ...days },
  ];
  const windows = [{ days: [5], from: '00:00', to: '09:00' }];
  expect(at('2026-12-28T12:00', { windows, exceptions })).toEqual(['2026-12-28T00:00', '2027-01-01T09:00']);
});

test('a permanent freeze has no end time', () => {
  const windows = [{ days: [...weekdays, 6, 7], from: '00:00', to: '00:00' }];
  expect(at('2027-01-04T12:00', { windows })?.[1]).toBeNull();
});

test.each([
  { timeZone: 'Beijing' },
  { timeZone: '' },
  { windows: [{ days: [], from: '09:00', to: '15:00' }] },
  { windows: [{ days: [0], from: '09:00', to: '15:00' }] },
  { windows: [{ days: [1], from: '9:00', to: '25:00' }] },
  { exceptions: [{ kind: 'open', from: '2027-02-30', to: '2027-03-01', note: '' }] },
  { exceptions: [{ kind: 'open', from: '2027-03-02', to: '2027-03-01', note: '' }] },
])('rejects %j', (bad) => {
  const good = { approval: false, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] };
  expect(ChangeRules.safeParse(good).success).toBe(true);
  expect(ChangeRules.safeParse({ ...good, ...bad }).success).toBe(false);
});

import { expect, test } from 'vitest';
import { checkDisks, trendOf } from './disk-forecast';

const HOUR = 3_600_000;

/** `used` takes days since the start. 200 bytes are free at the end. */
function forecast(used: (day: number) => number, days = 15): string[] {
  const points = Array.from({ length: days * 24 + 1 }, (_, hour) => ({
    at: hour * HOUR,
    free: 200 + used(days) - used(hour / 24),
  }));
  const value = { alias: 'd1', host: 'h', free: 200, trend: trendOf(points, days * 24 * HOUR) };
  return checkDisks([{ source: 'd1', value }]).findings.map(({ severity, message }) =>
    `${severity} ${message.en.match(/\d+/) ?? ''}`.trim(),
  );
}

test.each<[string, (day: number) => number, string[]]>([
  ['steady growth', (day) => 10 * day, ['warning 20']],
  ['fast growth', (day) => 50 * day, ['error 4']],
  ['slow growth', (day) => day, []],
  ['a daily saw-tooth', (day) => 150 * (day % 1), []],
  ['a weekly saw-tooth', (day) => 30 * ((day + 3) % 7), []],
  ['one import', (day) => (day > 13.5 ? 5000 : 0), []],
  ['growth and one import', (day) => 10 * day + (day > 9 ? 5000 : 0), ['warning 20']],
  ['growth and one clean-up', (day) => 10 * day - (day > 9 ? 5000 : 0), ['warning 20']],
  ['growth under a daily peak', (day) => 10 * day + (day % 1 > 0.5 ? 100 : 0), ['warning 10']],
])('forecasts %s', (_, used, expected) => {
  expect(forecast(used)).toEqual(expected);
});

test('makes no forecast from four days', () => {
  expect(forecast((day) => 50 * day, 4)).toEqual(['info']);
});

import { expect, test } from 'vitest';
import { licenceDaysLeft } from './licence-days';

test('a licence is valid through its last day and expires at midnight in the given time zone', () => {
  const left = (last: string, zone = 'UTC') => licenceDaysLeft(last, new Date('2025-11-21T17:00:00Z'), zone);
  const days = ['2025-11-20', '2025-11-21', '2025-11-22', '2025-12-21', ''];
  expect(days.map((last) => left(last))).toEqual([-1, 0, 1, 30, undefined]);
  expect(left('2025-11-21', 'Asia/Shanghai')).toBe(-1);
});

import { expect, test } from 'vitest';
import { significant } from './significant';

test('rounds like toPrecision at every magnitude, without stray digits', () => {
  for (let power = -30; power <= 30; power++)
    for (const base of [0, 1, 1.2345678, -7.6543219, 9.9996])
      for (const digits of [3, 4]) {
        const value = Number(`${base}e${power}`);
        expect(significant(value, digits), String(value)).toBe(Number(value.toPrecision(digits)));
      }
});

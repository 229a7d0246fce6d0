import { expect, test } from 'vitest';
import { restartDelay, restartSetting } from './restart-interval';

test.each([
  ['2.00.9.3', 130],
  ['2.00.9.4', 30],
  ['3.00.2 JIT', 30],
])('%s restarts a node after 30 seconds with the value %i', (version, value) => {
  expect(restartSetting(version)).toBe(value);
  expect(restartDelay(value, version)).toBe(30);
  expect(restartDelay(0, version)).toBe(0);
  expect(restartDelay(100, version)).toBeGreaterThan(0);
});

import { expect, test } from 'vitest';
import { verdictOf } from './confirm-settings';

test.each([
  ['maxMemSize', '4', '8', '8.0', 'applied'],
  ['maxMemSize', '8', '4', '8', 'old'],
  ['maxMemSize', '8', '64', '8', 'other'],
  ['maxMemSize', '4', '64', '8', 'other'],
  ['dataSync', '0', '1', 'true', 'applied'],
  ['dataSync', '0', '1', 'false', 'old'],
  ['logLevel', undefined, 'warning', 'WARNING', 'applied'],
  ['logLevel', undefined, 'WARNING', 'INFO', 'old'],
  ['logLevel', 'INFO', 'WARNING', '', 'other'],
  ['logLevel', 'WARNING', undefined, '', 'applied'],
  ['persistenceDir', '/a', 'streams', '/home/streams', 'applied'],
  ['persistenceDir', '/a', '/a/', '/a', 'other'],
])('%s from %s to %s, reported as "%s": %s', (name, from, to, running, verdict) => {
  expect(verdictOf({ name, from, to }, running)).toBe(verdict);
});

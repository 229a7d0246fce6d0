import { expect, test } from 'vitest';
import { type ReaderResult, type ReaderTest, reliesOn, withTest } from '@/lib/core/dolphindb/readers';
import { testFor } from './reader-gate';

const on = (version: string, state: ReaderResult['state']): ReaderTest => ({
  version,
  at: '',
  results: [{ reader: 'rows', state }],
});

test('a failure lasts until the reader passes on that version', () => {
  const failed = [on('3.00.2', 'failed')];
  expect(withTest(failed, on('3.00.2', 'untested'))).toEqual(failed);
  expect(withTest(failed, on('3.00.2', 'passed'))).toEqual([on('3.00.2', 'passed')]);
  expect(withTest(failed, on('3.00.3', 'untested'))).toEqual([...failed, on('3.00.3', 'untested')]);
});

test('an untested version is believed, except while an upgrade brings it', () => {
  const tests = [on('3.00.2', 'failed')];
  expect(testFor(tests, '3.00.3', false)).toBeUndefined();
  expect(testFor(tests, '3.00.3', true)).toBe(tests[0]);
  expect(testFor(tests, '3.00.1', true)).toBeUndefined();
});

test('a request relies on a reader only with its function and its column', () => {
  expect(reliesOn(['rowNum', 'getTabletsMeta'], 'rows')).toBe(true);
  expect(reliesOn(['dfsPath', 'getTabletsMeta'], 'rows')).toBe(false);
  expect(reliesOn(['version', 'getChunksMeta'], 'versions')).toBe(false);
});

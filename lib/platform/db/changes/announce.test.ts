import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Change } from '@/lib/core/changes/subjects';
import { subjects } from '@/lib/core/changes/subjects';
import { announce, announceRows, followChanges } from './announce';
import { type Rows, tablesIn } from './tables';

const tables = tablesIn('model Run {\n  id String\n  clusterId String\n}\nmodel Host {\n  id String\n}');
let ended: AbortController;

/** Returns the changes that a tab gets, which has had no stream for `missedMs`. */
function follow(missedMs = 0): Change[] {
  const told: Change[] = [];
  followChanges(missedMs, (changes) => told.push(...changes), ended.signal);
  return told;
}

beforeEach(() => {
  vi.useFakeTimers({ now: Date.now() });
  ended = new AbortController();
});
afterEach(() => ended.abort());

test('writes are gathered by subject, with their clusters where the table has them', () => {
  const told = follow();
  const write = (table: string, ...keys: string[]) =>
    announceRows(new Map([[table, new Set(keys)]]) as Rows, tables);
  write('Run', 'c1');
  write('Run', 'c2');
  write('Host', 'h1');
  write('NodeSample', 'c1');
  vi.runAllTimers();
  expect(told).toMatchObject([
    { subject: 'runs', clusters: ['c1', 'c2'] },
    { subject: 'hosts', clusters: undefined },
  ]);
});

test('a tab that comes back gets what it missed, and everything if Deck has restarted since', () => {
  vi.advanceTimersByTime(60_000);
  announce(['config'], ['c1']);
  vi.advanceTimersByTime(5000);
  expect(follow(1000)).toEqual([]);
  expect(follow(10_000)).toMatchObject([{ subject: 'config', clusters: ['c1'] }]);
  expect(follow(3_600_000).map(({ subject }) => subject)).toEqual(subjects);
});

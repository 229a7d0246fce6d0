import { afterEach, expect, test, vi } from 'vitest';
import * as change from '@/lib/partitions/database-change';
import * as schemes from '@/lib/protocols/dolphindb/time-levels';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { addTimePartitions } from './add-partitions';

afterEach(() => void vi.restoreAllMocks());

test.each([
  [['2027.01.02', '2027.01.03'], 'done'],
  [['2027.01.02'], 'EXTEND-INCOMPLETE'],
  [[], 'EXTEND-INCOMPLETE'],
])('if the server adds %j of two days, the extension ends with %s', async (added, code) => {
  const level = { level: 0, kind: 'VALUE', type: 'DATE', keys: ['2027.01.01'] };
  const session = { run: async () => level.keys.push(...added) };
  vi.spyOn(change, 'onAnyNode').mockImplementation((_, work) => work(session, {}));
  vi.spyOn(change, 'standingOf').mockResolvedValue({ exists: true, isSlave: false, version: '3.00.2' });
  vi.spyOn(schemes, 'timeLevels').mockResolvedValue({ levels: [level] });
  const [origin, start, end] = [1, 2, 4].map((day) => Date.UTC(2027, 0, day));
  const width = { unit: 'ms', size: 86_400_000 };
  const args = { ...level, database: 'dfs://db', width, reviewedState: { origin, start, end } };
  expect(await outcome(addTimePartitions.apply(atOnce(), args))).toBe(code);
});

test.each([
  [{ exists: false }, 'DATABASE-UNKNOWN'],
  [{ isSlave: true }, 'DATABASE-ON-SLAVE'],
])('if the database has become %j, the extension ends with %s and adds nothing', async (standing, code) => {
  const level = { level: 0, kind: 'VALUE', type: 'DATE', keys: ['2027.01.01'] };
  const run = vi.fn();
  vi.spyOn(change, 'onAnyNode').mockImplementation((_, work) => work({ run }, {}));
  vi.spyOn(change, 'standingOf').mockResolvedValue({ exists: true, isSlave: false, ...standing });
  vi.spyOn(schemes, 'timeLevels').mockResolvedValue({ levels: [level] });
  const [origin, start, end] = [1, 2, 4].map((day) => Date.UTC(2027, 0, day));
  const width = { unit: 'ms', size: 86_400_000 };
  const args = { ...level, database: 'dfs://db', width, reviewedState: { origin, start, end } };
  expect([await outcome(addTimePartitions.apply(atOnce(), args)), run.mock.calls]).toEqual([code, []]);
});

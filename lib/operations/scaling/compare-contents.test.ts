import { expect, test, vi } from 'vitest';
import * as store from '@/lib/safety/data-check/store';
import { localContext } from '@/lib/testing/local-host';
import { compareContents } from './compare-contents';
import * as contents from './contents';

const holding = (rows: number | null) => ({
  users: [],
  databases: [],
  tables: [
    { name: 'dfs://a/quotes', rows: 5 },
    { name: 'dfs://a/trades', rows },
  ],
});

async function logOf(before: number | null, now: number | null): Promise<string> {
  const lines = [];
  const conn = {
    readFile: async () => Buffer.from(JSON.stringify(holding(before))),
    writeFile: async () => {},
  };
  vi.spyOn(store, 'saveResult').mockReset().mockResolvedValue();
  vi.spyOn(contents, 'contentsNow').mockResolvedValue(holding(now));
  await compareContents.apply(
    { ...localContext(lines), connect: async () => conn },
    { at: { dir: '/opt/ddb' } },
  );
  return lines.join('\n');
}

test.each([
  [null, null],
  [null, 3],
  [0, null],
])('a table with %s rows before and %s after is named, and not reported as complete', async (before, now) => {
  const log = await logOf(before, now);
  expect(log).toContain('dfs://a/trades');
  expect(log).not.toMatch(/no rows|quotes/);
  expect(vi.mocked(store.saveResult).mock.lastCall[2]).toMatchObject([{ rule: 'DATA-UNCOUNTED' }]);
});

test('tables that were counted both times are reported as complete', async () => {
  expect(await logOf(3, 4)).toContain('no rows or users are missing');
});

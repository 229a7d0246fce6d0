import { expect, test } from 'vitest';
import { failedReadLine, failedTablesIn } from './probed-tables';

test('the unreadable tables are read from a stored alert and from a new one', () => {
  const stored = 'dn1, dfs://a/t: Cannot open file: x.col';
  const seen = `${stored}\n${failedReadLine('dn2', 'dfs://b/t', 'failed: twice')}`;
  expect(failedTablesIn(seen)).toEqual(['dfs://a/t', 'dfs://b/t']);
});

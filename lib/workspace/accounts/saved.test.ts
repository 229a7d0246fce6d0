import { expect, test } from 'vitest';
import { readRights } from '@/lib/protocols/dolphindb/accounts';
import { savedRights } from './saved';

test('a permission on all tables is named as users grant it, not by the server’s column', () => {
  const row = {
    ACCESS_READ: 'allow',
    ACCESS_DELETE: 'deny',
    SCRIPT_EXEC: 'allow',
    DB_READ_denied: 'dfs://a',
  };
  expect(savedRights({ rights: readRights(row) })).toEqual({
    allowed: ['SCRIPT_EXEC', 'TABLE_READ *'],
    denied: ['DB_READ dfs://a', 'TABLE_DELETE *'],
  });
});

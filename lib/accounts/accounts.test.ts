import { expect, test } from 'vitest';
import { readRights, serverGroups } from '@/lib/dolphindb/accounts';
import type { DdbSession } from '@/lib/dolphindb/session';
import { deeds, tableAccess } from './table-access';

test('rights are read from whatever columns a version has, and what is neither allowed nor denied is left out', () => {
  const row = {
    userId: 'eve',
    isAdmin: false,
    QUERY_RESULT_MEM_LIMIT: 4,
    SCRIPT_EXEC: 'allow',
    DB_MANAGE: 'none',
    TEST_EXEC: 'deny',
    TABLE_READ_allowed: 'dfs://a/t, dfs://a/u',
    TABLE_READ_denied: '',
    DB_WRITE_denied: 'dfs://b',
  };
  expect(readRights(row)).toEqual([
    { right: 'SCRIPT_EXEC', allowed: true, objects: [] },
    { right: 'TEST_EXEC', allowed: false, objects: [] },
    { right: 'TABLE_READ', allowed: true, objects: ['dfs://a/t', 'dfs://a/u'] },
    { right: 'DB_WRITE', allowed: false, objects: ['dfs://b'] },
  ]);
});

test('groups come with their members and rights', async () => {
  const columns = ['groupName', 'users', 'DB_READ_allowed'].map((name) => ({ name, type: 'STRING' }));
  const answers = {
    getGroupList: { form: 'vector', items: ['research'] },
    getGroupAccess: { form: 'table', columns, rows: [['research', 'eve,bob', 'dfs://a']] },
  };
  const session = { call: async (name: keyof typeof answers) => answers[name] } as unknown as DdbSession;
  expect(await serverGroups(session)).toEqual([
    {
      name: 'research',
      members: ['eve', 'bob'],
      rights: [{ right: 'DB_READ', allowed: true, objects: ['dfs://a'] }],
    },
  ]);
});

test('what an account may do with a table follows from its own rights and its groups, and a denial wins', () => {
  const rights = readRights({ ACCESS_READ: 'allow', DB_WRITE_allowed: 'dfs://a' });
  const eve = { name: 'eve', isAdmin: false, groups: ['staff'], rights };
  const groups = [
    { name: 'staff', members: ['eve'], rights: readRights({ TABLE_DELETE_denied: 'dfs://a/t' }) },
    { name: 'guests', members: [], rights: readRights({ ACCESS_READ: 'deny' }) },
  ];
  const on = (table: string) => deeds.map((deed) => tableAccess(eve, groups, deed, table));
  const own = { allowed: true, from: 'eve' };
  expect(on('dfs://a/t')).toEqual([own, own, own, { allowed: false, from: 'staff' }]);
  expect(on('dfs://ab/t')).toEqual([own, undefined, undefined, undefined]);
});

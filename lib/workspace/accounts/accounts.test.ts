import { expect, test } from 'vitest';
import { readRights, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { objectOf } from './right-object';
import { tableAccess, tableOperations } from './table-access';

test('permissions are read from whichever columns a version has, omitting those neither allowed nor denied', () => {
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

test('groups are returned with their members and permissions', async () => {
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

test('table access combines an account’s own permissions with those of its groups, and a denial wins', () => {
  const rights = readRights({ ACCESS_READ: 'allow', DB_WRITE_allowed: 'dfs://a' });
  const eve = { name: 'eve', isAdmin: false, groups: ['staff'], rights };
  const groups = [
    { name: 'staff', members: ['eve'], rights: readRights({ TABLE_DELETE_denied: 'dfs://a/t' }) },
    { name: 'guests', members: [], rights: readRights({ ACCESS_READ: 'deny' }) },
  ];
  const on = (table: string) =>
    tableOperations.map((operation) => tableAccess(eve, { groups }, operation, table));
  const own = { allowed: true, from: 'eve' };
  expect(on('dfs://a/t')).toEqual([own, own, own, { allowed: false, from: 'staff' }]);
  expect(on('dfs://ab/t')).toEqual([own, undefined, undefined, undefined]);
});

test('DB_OWNER that is limited to prefixes is not also shown as unlimited', () => {
  expect(readRights({ DB_OWNER: 'allow', DB_OWNER_allowed: 'dfs://a*,dfs://b*' })).toEqual([
    { right: 'DB_OWNER', allowed: true, objects: ['dfs://a*', 'dfs://b*'] },
  ]);
  expect(readRights({ DB_OWNER: 'allow', DB_OWNER_allowed: '' })).toEqual([
    { right: 'DB_OWNER', allowed: true, objects: [] },
  ]);
});

test('revoking access to one database or prefix names it, so other grants are kept', () => {
  expect(objectOf({ how: 'revoke', right: 'DB_MANAGE', object: 'dfs://a' })).toBe('dfs://a');
  expect(objectOf({ how: 'revoke', right: 'DB_OWNER', object: 'dfs://a*' })).toBe('dfs://a*');
  expect(objectOf({ how: 'grant', right: 'DB_OWNER', object: '*' })).toBe('');
  expect(objectOf({ how: 'revoke', right: 'TABLE_READ', object: '' })).toBe('*');
  expect(() => objectOf({ how: 'grant', right: 'DB_OWNER', object: 'dfs://a' })).toThrow('ends in *');
  expect(() => objectOf({ how: 'deny', right: 'DB_OWNER', object: 'dfs://a*' })).toThrow('all databases');
});

test('catalog and schema permissions apply to their databases, and are not guessed when the catalogs are unknown', () => {
  const rights = readRights({
    CATALOG_READ_allowed: 'market',
    CATALOG_WRITE_allowed: 'market',
    SCHEMA_DELETE_denied: 'market.ticks',
  });
  const eve = { name: 'eve', isAdmin: false, groups: [], rights };
  const schemas = [{ catalog: 'market', schema: 'ticks', database: 'dfs://a' }];
  const on = (table: string) =>
    tableOperations.map((operation) => tableAccess(eve, { groups: [], schemas }, operation, table));
  expect(on('dfs://a/t')).toMatchObject([true, true, true, false].map((allowed) => ({ allowed })));
  expect(on('dfs://b/t')).toEqual(Array(4).fill(undefined));
  expect(tableAccess(eve, { groups: [] }, 'READ', 'dfs://a/t')).toBe('unknown');
});

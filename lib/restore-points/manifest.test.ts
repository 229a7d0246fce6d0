import { expect, test } from 'vitest';
import { databaseFolder } from './layout';
import { parseFileLine, parseManifest, partitionPath } from './manifest';

test.each([
  ['dfs://db', 'dfs://db/20170807/0_50/b39', 2, '/20170807/0_50'],
  ['dfs://a/b', '/a/b/Key1/2', 1, '/Key1'],
  ['dfs://db', '/db/10', 1, '/10'],
  ['dfs://db', '/db/__codes/3', 0, '/__codes'],
])('the partition of %s at %s', (database, chunkPath, levels, path) => {
  expect(partitionPath(database, chunkPath, levels)).toBe(path);
});

test('every database gets a plain directory name of its own', () => {
  const names = ['dfs://a/b', 'dfs://a_b', 'dfs://../x', 'dfs://行情', 'dfs://成交'].map(databaseFolder);
  expect(new Set(names).size).toBe(5);
  for (const name of names) expect(name).toMatch(/^[\w-]+$/);
});

test.each(['data/../../etc/passwd', '/etc/passwd', 'other'])('a file list cannot name %s', (path) => {
  expect(() => parseFileLine(`${'0'.repeat(64)}\t1\t${path}`)).toThrow('RESTORE-POINT-DAMAGED');
});

test('a cut manifest is damaged, and one of a later format says so', () => {
  expect(() => parseManifest('{"version":1,')).toThrow('RESTORE-POINT-DAMAGED');
  expect(() => parseManifest('{"version":2}')).toThrow('RESTORE-POINT-NEWER');
});

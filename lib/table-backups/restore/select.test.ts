import { expect, test } from 'vitest';
import { replacedName, stagingName, workspaceIn } from '@/lib/core/names/restore-names';
import type { Manifest, ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { DropArgs, WorkspaceArgs } from './args';
import { filesOfPart, matchPartitions } from './select';
import { rowDifferences } from './verify-rows';

const tableOf = (name: string, paths: string[]) =>
  ({ name, partitions: paths.map((path, i) => ({ path, chunkId: `${name}${i}` })) }) as ManifestTable;
const ticks = tableOf('ticks', ['/20240105/Key1', '/20240105/Key10', '/20240106/Key1', '/20240201/Key1']);

test.each([
  ['20240105', 2],
  ['2024.01.05', 2],
  ['2024-01-05', 2],
  ['/20240105/Key1/', 1],
  ['202401*', 3],
  ['2024.01.*', 3],
  ['*/Key1', 3],
  ['2024010', 0],
  ['2024010.', 0],
  ['(', 0],
  ['/', 0],
])('%s selects %i partitions', (typed, count) => {
  const { paths, unknown } = matchPartitions(ticks, [typed]);
  expect([paths.length, unknown]).toEqual([count, count === 0 ? [typed] : []]);
});

test.each([
  ['2025-10-01', ['/Key1/20251001', '/Key1/20251002'], ['/Key1/20251001']],
  ['2025*', ['/Key1/20251001', '/Key2/20260101'], ['/Key1/20251001']],
  ['2025.10', ['/Key1/202510M', '/Key1/202511M'], ['/Key1/202510M']],
  ['2025-10-1', ['/20251001T09', '/20251001T10', '/20251011T09'], ['/20251001T09', '/20251001T10']],
  ['20251001/Key2', ['/2025100109/Key1', '/2025100109/Key2'], ['/2025100109/Key2']],
  ['Key2/2025-10-01', ['/Key1/2025100109', '/Key2/2025100109'], ['/Key2/2025100109']],
  ['2025-10-15', ['/202510M', '/20251015_20260115'], []],
  ['/2025-10', ['/2025-10', '/202510'], ['/2025-10']],
])('%s selects its time on any level and in any finer unit', (typed, all, expected) => {
  expect(matchPartitions(tableOf('t', all), [typed]).paths).toEqual(expected);
});

test('a time selects nothing on a level of numbers', () => {
  const scheme = [17, 4].map((partitionColumnType) => ({
    type: 'VALUE',
    partitionColumnType,
    partitionSchema: [],
    size: 0,
  }));
  expect(matchPartitions(tableOf('t', ['/a/20251001']), ['2025*'], scheme).paths).toEqual([]);
});

test('a partial restore selects its own chunks’ files and the database’s files that belong to no chunk', () => {
  const databases = [
    { path: 'dfs://a', dir: 'data/a', tables: [ticks, tableOf('orders', ['/1'])] },
    { path: 'dfs://ab', dir: 'data/ab', tables: [] },
  ];
  const needed = ['data/a/a/ticks/_metaData', 'data/a/a/unknown', 'data/a/a/ticks/ticks2/v.col'];
  const others = ['data/a/a/ticks/ticks0/v.col', 'data/a/a/orders/orders0/v.col', 'data/ab/ab/domain'];
  const files = [...needed, ...others].map((path) => ({ path, sha256: '', bytes: 1 }));
  const part = { database: 'dfs://a', table: 'ticks', partitions: ['/20240106/Key1'] };
  expect(filesOfPart({ databases } as Manifest, files, part).map(({ path }) => path)).toEqual(needed);
});

test('rows are compared per partition, even when the totals agree', () => {
  const rows = (all: Record<string, number>) => new Map(Object.entries(all));
  const found = (all: Record<string, number>) => ({
    partitions: new Map(
      Object.entries(all).map(([path, n]) => [
        path,
        { rows: n, version: '', isWritten: false, hasReplica: true },
      ]),
    ),
    unseen: { unknown: [], silent: [] },
  });
  const expected = rows({ '/1': 2, '/2': 1, '/3': 0 });
  expect(rowDifferences('exact', expected, found({ '/1': 2, '/2': 1 }))).toEqual([]);
  expect(rowDifferences('exact', expected, found({ '/1': 1, '/2': 1, '/9': 1 }))).toEqual([
    '/1: expected 2 rows, found 1',
    '/9: expected 0 rows, found 1',
  ]);
});

test('a step can delete only tables and directories that Deck named', () => {
  const table = DropArgs.shape.tables.element.shape.name;
  const names = [stagingName('t', 'id'), replacedName('t', '2026-01-02T03:04:05.678Z'), 't', 't_before_2024'];
  expect(names.map((name) => table.safeParse(name).success)).toEqual([true, true, false, false]);
  const paths = [workspaceIn('/', 'drill', 'c'), workspaceIn('/data/', 'restore', 'c'), '/data', '/'];
  expect(paths.map((path) => WorkspaceArgs.shape.workspace.safeParse(path).success)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

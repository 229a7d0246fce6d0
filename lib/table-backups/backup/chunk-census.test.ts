import { expect, test } from 'vitest';
import type { ListedChunk } from '@/lib/protocols/dolphindb/replicas';
import type { Tablet } from '@/lib/protocols/dolphindb/table-backups';
import { newestReplicas } from './batches';
import { type Census, expectedChunks, isReadable, type OwnedChunk, tableOf } from './chunk-census';

const tablet = (chunkId: string, rows: number, version = 1): Tablet => ({
  chunkId,
  rows,
  version,
  table: 't',
  dfsPath: `/db/${chunkId}/a`,
  bytes: 0,
});
const listed = (id: string, more: Partial<ListedChunk> = {}): OwnedChunk => ({
  id,
  table: 't',
  path: `/db/${id}/a`,
  version: 2,
  state: 'COMPLETE',
  replicas: [],
  readOnly: false,
  updated: '',
  ...more,
});
const census = (chunks: Tablet[], unseen: string[]): Census => ({
  chunks,
  unseen: unseen.map((id) => listed(id)),
  uneven: [],
});

test('a chunk belongs to the table with its physical index, whatever name the data node reports', () => {
  const ownership = {
    indexes: new Map([
      ['a', 'ticks'],
      ['b', 'ticks_before'],
    ]),
    nested: ['dfs://db/sub'],
  };
  expect(tableOf(ownership, '/db/1/a', 'ticks_restoring_0')).toBe('ticks');
  expect(tableOf(ownership, '/db/1/b', 'ticks')).toBe('ticks_before');
  expect(tableOf(ownership, '/db/1', 'other')).toBe('other');
  expect(tableOf(ownership, '/db/ticks.tbl')).toBeUndefined();
  expect(tableOf(ownership, '/db/sub/1/a', 'ticks')).toBeUndefined();
});

test('the backup must have every chunk that lasted through the final call, also on nodes that Deck cannot query', () => {
  const before = census(
    [tablet('same', 5), tablet('written', 5), tablet('dropped', 5), tablet('stopped', 5)],
    ['foreign', 'gone'],
  );
  const after = census(
    [tablet('same', 5), tablet('written', 6, 2), tablet('new', 1)],
    ['stopped', 'foreign'],
  );
  expect(expectedChunks(before, after).map(({ chunkId, rows }) => [chunkId, rows])).toEqual([
    ['same', 5],
    ['written', undefined],
    ['stopped', undefined],
    ['foreign', undefined],
  ]);
});

test('a short replica does not set the expected number of rows', () => {
  const replicas = [tablet('x', 1999), tablet('x', 2000), tablet('x', 3000, 0)];
  expect(
    [newestReplicas(replicas), newestReplicas(replicas.toReversed())].flat().map(({ rows }) => rows),
  ).toEqual([2000, 2000]);
});

test.each<[string, number, boolean, boolean]>([
  ['up', 2, false, true],
  ['up', 1, false, false],
  ['up', 2, true, false],
  ['down', 2, false, false],
])(
  'a replica on %s with version %i, corrupted: %s, is readable: %s',
  (alias, version, corrupted, readable) => {
    expect(isReadable(listed('x', { replicas: [{ alias, version, corrupted }] }), ['down'])).toBe(readable);
  },
);

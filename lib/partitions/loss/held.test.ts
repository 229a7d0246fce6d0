import { expect, test } from 'vitest';
import type { DatedChunk } from '@/lib/cluster/time-partitions/types';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { piecesOf } from './amounts';
import { heldIn } from './held';

const takenAt = '2026-06-01T00:00:00.000Z';
const BEFORE = Date.parse(takenAt) - 1;
const AFTER = Date.parse(takenAt) + 1;

const live: DatedChunk = {
  id: 'c',
  tables: [{ name: 'ticks', rows: 10 }],
  partition: '/20260101',
  index: 'a',
  version: 3,
  state: 'COMPLETE',
  isReadOnly: false,
  replicas: [],
};

test.each([
  ['the same version', 'OLAP', { version: 3 }, undefined, true],
  ['an update that kept the number of rows', 'OLAP', { version: 2 }, BEFORE, false],
  ['a table that was created again', 'OLAP', { version: 3, chunkId: 'old' }, BEFORE, false],
  ['other rows', 'OLAP', { version: 3, rows: 9 }, BEFORE, false],
  ['duplicates that have been merged', 'TSDB', { version: 3, rows: 12 }, undefined, true],
  ['the same version, and a write since', 'OLAP', { version: 3 }, AFTER, false],
  ['the same version, and no write since', 'OLAP', { version: 3 }, BEFORE, true],
  ['no version, and no write since', 'OLAP', {}, BEFORE, true],
  ['no version, and a write since', 'OLAP', {}, AFTER, false],
  ['no version, and no time', 'OLAP', {}, undefined, false],
])('a backup with %s', (_, engine, change, writtenAt, isHeld) => {
  const partitions = [{ path: '/20260101', chunkPath: '', chunkId: 'c', rows: 10, bytes: 1, ...change }];
  const saved: ManifestDatabase = {
    path: 'dfs://market',
    dir: 'data/market',
    whole: true,
    takenAt,
    tables: [{ name: 'ticks', engine, columns: [], partitionedBy: [], sortColumns: [], partitions }],
  };
  const times = new Map(writtenAt ? [['c', writtenAt]] : []);
  expect(heldIn(saved, piecesOf([live]), times)).toHaveLength(Number(isHeld));
});

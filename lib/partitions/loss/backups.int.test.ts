// @needs hosts=0
import { rmSync, writeFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { checkBackups } from '@/lib/partitions/drop/backup-check';
import * as observations from '@/lib/runs/observations';
import { databaseFolder } from '@/lib/table-backups/restore-points/layout';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as holders from './holders';
import { requireIntact } from './intact';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const chunk = { id: 'due', version: 1, span: { start: 0, end: 1 } };
const pieces = [{ chunk, table: 't', rows: 1 }];

test.each([
  ['intact files', 'done', () => {}],
  ['damage only in another partition', 'done', (dir) => rmSync(`${dir}/other/rows`)],
  ['a changed file', 'RESTORE-POINT-DAMAGED', (dir) => writeFileSync(`${dir}/due/rows`, 'rowz')],
  ['a missing file', 'RESTORE-POINT-DAMAGED', (dir) => rmSync(`${dir}/due/rows`)],
])('the check of a restore point with %s before a deletion ends with %s', async (_, code, damage) => {
  const dir = `data/${databaseFolder('dfs://a')}`;
  const files = { [`${dir}/due/rows`]: 'rows', [`${dir}/other/rows`]: 'more' };
  const written = writePoint(dirForTest('deck-intact-'), 1, files, 'p1', ['dfs://a']);
  damage(`${written.dir}/${dir}`);
  const point = { ...written, id: written.pointId, hostId: 'h1', path: written.dir };
  const saved = { dir, tables: [{ partitions: [{ chunkId: 'due' }, { chunkId: 'other' }] }] };
  expect(await outcome(requireIntact(localContext(), point, saved, pieces))).toBe(code);
});

test.each([
  ['still has its backup', [], [], []],
  ['had no backup at the review', pieces, ['due'], []],
  ['has lost its backup', pieces, [], [{ rule: 'DROP-BACKUP-LOST', accept: 'word', word: 'dfs://a' }]],
])('a drop asks again only if it must: the partition %s', async (_, exposed, givenUp, expected) => {
  vi.spyOn(holders, 'findHolders').mockResolvedValue({ restorePoints: [], exposed });
  vi.spyOn(observations, 'observation').mockResolvedValue(givenUp);
  const database = { database: 'dfs://a', chunks: [chunk] };
  expect((await checkBackups('r1', {}, database, [{ chunks: [chunk] }])).findings).toMatchObject(expected);
});

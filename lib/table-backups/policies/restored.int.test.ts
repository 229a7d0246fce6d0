// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { noteRestored, restoredTables } from '@/lib/table-backups/restore/restored-tables';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { evidenceByTable } from './tables';

const path = 'dfs://a';
const backups = [1, 2, 3].map((at) => ({
  id: `p${at}`,
  policyId: 'nightly',
  takenAt: new Date(at),
  checkedAt: new Date(at),
  damage: undefined,
  databases: [
    { path, whole: true, indexes: { t: 'old' }, tables: [{ name: 't', partitions: 1, rows: 1, bytes: 1 }] },
  ],
}));

withDatabase();

test('a restored table is in the restore point that it came from, until it is replaced', async () => {
  const clusterId = await newCluster();
  const run = await db().run.create({
    data: { clusterId, kind: 'table-restore', status: 'succeeded', plan: {}, requestedBy: 'anna' },
  });
  await noteRestored(run.id, { path, name: 't', pointId: 'p2', index: 'new', chunks: ['c'] });
  const lastBackup = async (index: string, gone: string[], among = backups) => {
    const live = { path, tables: ['t'], since: 0, indexes: { t: index }, gone };
    const restored = await restoredTables(clusterId, [live]);
    return evidenceByTable(among, [{ ...live, restored }], 4).get(`${path}/t`)?.good?.takenAt;
  };
  expect(await lastBackup('new', [])).toBe(2);
  const copies = backups.map((each) => ({ ...each, id: 'copy', pointId: each.id }));
  expect(await lastBackup('new', [], copies)).toBe(2);
  expect(await lastBackup('newer', [])).toBeUndefined();
  expect(await lastBackup('new', ['c'])).toBeUndefined();
  expect(await lastBackup('old', [])).toBe(3);
});

import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { storePointRow } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { pinHolder } from './pin';

withDatabase();

const database = 'dfs://db';

test.each([
  ['verified', 'done', {}],
  ['damaged elsewhere', 'done', { status: 'damaged', damage: { databases: ['dfs://other'] } }],
  ['damaged here', 'LOSS-POINT-GONE', { status: 'damaged', damage: { databases: [database] } }],
  ['damaged but pinned', 'LOSS-POINT-GONE', { status: 'damaged', damage: { databases: null }, pinned: true }],
  ['being deleted', 'LOSS-POINT-GONE', { status: 'deleting' }],
  ['deleted', 'LOSS-POINT-GONE', undefined],
])('relying on a restore point that is %s ends with %s', async (id, code, row) => {
  if (row) await storePointRow(await newCluster(), id, row);
  const pin = db().$transaction((tx) =>
    pinHolder(tx, { database, restorePoints: [{ id }] }, { runId: 'r1' }, anna),
  );
  expect(await outcome(pin)).toBe(code);
  const pinned = await db().restorePoint.count({ where: { id, pinned: true } });
  expect(pinned).toBe(code === 'done' || row?.pinned ? 1 : 0);
});

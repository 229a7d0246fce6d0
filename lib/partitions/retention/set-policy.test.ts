import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import * as dated from '@/lib/cluster/time-partitions/read';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import * as retention from '@/lib/protocols/dolphindb/retention';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { newPoint } from '@/lib/testing/restore-point-files';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import * as databaseChange from '../database-change';
import * as holders from '../loss/holders';
import { setRetentionPolicy } from './set-policy';

withDatabase();
afterEach(() => vi.restoreAllMocks());

const keeping = (days: number) => ({ hours: days * 24, dimension: 0 });
// On 1 March it is 46 days old: overlooked by a retention of 30 days, and due under one of 40.
const chunk = { partition: '/20200115', span: { start: Date.UTC(2020, 0, 15), end: Date.UTC(2020, 0, 16) } };
const exposed = [{ chunk, table: 't', rows: 1 }];
let clusterId: string;
let id: string;

beforeAll(async () => {
  ({ clusterId } = await storeCluster(defaultHaSpec(hosts(3))));
  id = await newPoint(clusterId, null, new Date(0));
});

test.each([
  ['is as reviewed', {}, 'done', 1],
  ['deletes what the user gave up', { exposed, notHeld: ['t 2020-01'] }, 'done', 1],
  ['deletes, although its review did not', { deletes: false }, 'RETENTION-NOW-DELETES', 0],
  ['deletes a month that has lost its backup', { exposed }, 'RETENTION-BACKUP-CHANGED', 0],
  ['relies on a restore point that is not pinned', { pinned: false }, 'RETENTION-BACKUP-CHANGED', 0],
  ['would replace a newer policy', { found: keeping(35) }, 'RETENTION-CHANGED', 0],
  [
    'meets another date level',
    { dated: { retention: { hours: 720, dimension: 1 } } },
    'RETENTION-CHANGED',
    0,
  ],
  ['is for a cluster that has become a slave', { isSlave: true }, 'DATABASE-ON-SLAVE', 0],
  ['deletes while a node is missing', { dated: { missed: [{ node: 'd1' }] } }, 'RETENTION-NODE-MISSING', 0],
  ['reads back as another', { stored: keeping(4) }, 'RETENTION-DIFFERS', 1],
])('a retention policy that %s', async (_, change, code, calls) => {
  const { deletes = true, pinned = true, exposed = [], notHeld = [], stored = keeping(40) } = change;
  const before = keeping(30);
  const { found = before, isSlave = false } = change;
  const run = vi.fn();
  await db().restorePoint.update({ where: { id }, data: { pinned } });
  vi.spyOn(databaseChange, 'onAnyNode').mockImplementation((_ctx, work) => work({ run }, {}));
  vi.spyOn(databaseChange, 'standingOf').mockResolvedValue({ exists: true, isSlave, version: '3.00.2' });
  vi.spyOn(retention, 'retentionOf').mockImplementation(async () => (run.mock.lastCall ? stored : found));
  vi.spyOn(dated, 'datedDatabase').mockResolvedValue({
    retention: before,
    chunks: [chunk],
    now: Date.UTC(2020, 2, 1),
    database: 'dfs://a',
    dates: { level: 0, kind: 'VALUE', type: 'DATE' },
    missed: [],
    ...change.dated,
  });
  vi.spyOn(holders, 'findHolders').mockResolvedValue({ restorePoints: [{ id }], exposed, unreadPoints: [] });
  const args = { database: 'dfs://a', before, after: keeping(40), deletes, reviewedState: { notHeld } };
  expect(await outcome(setRetentionPolicy.apply({ ...localContext(), clusterId }, args))).toBe(code);
  expect(run).toHaveBeenCalledTimes(calls);
});

// @needs hosts=0
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import * as compatibility from '@/lib/cluster/compatibility/check';
import { AppError } from '@/lib/core/errors/errors';
import { tokenOf } from '@/lib/core/findings/consent';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as nodes from '@/lib/operations/replicas/health/unseen-nodes';
import * as replication from '@/lib/partitions/loss/replication';
import { db } from '@/lib/platform/db/client';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import * as scratch from '@/lib/table-backups/rehearsal/clean-up';
import * as sessions from '@/lib/table-backups/restore/source';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import * as batches from './batches';
import * as facts from './facts';
import * as rehearsals from './rehearsals';
import { rehearseDrop } from './rehearse';
import * as effects from './side-effects';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

let clusterId: string;
beforeAll(async () => {
  ({ clusterId } = await storeCluster(defaultHaSpec(hosts(1))));
});

const shape = {
  scheme: [{ type: 'VALUE', partitionColumnType: 6 }],
  dateLevel: 0,
  engine: 'OLAP',
  sharesChunks: false,
};
const said = (en: string) => ({ en, zh: en });
const FAILED = 'DROP-REHEARSAL-FAILED';
const NO_SPACE = 'DROP-REHEARSAL-NO-SPACE';
const diskFull = said('No space left on device');

test.each([
  ['drops only the old rows', 'done', {}],
  ['drops newer rows too', FAILED, { left: [3] }],
  ['keeps the old rows', FAILED, { left: [1, 2, 3] }],
  ['creates a database of another engine', FAILED, { engine: 'TSDB' }],
  ['lists a partition with an unclear path', FAILED, { unclear: ['/2020%'] }],
  ['denies the scratch database', FAILED, { error: new DdbError('DDB-NO-PRIVILEGE', said('denied')) }],
  ['is not the one that lacks space', FAILED, { error: new AppError('OTHER', diskFull) }],
  ['is a replication slave', 'DROP-ON-SLAVE', { role: 'slave' }],
  ['runs out of space', NO_SPACE, { error: new DdbError('DDB-ERROR', diskFull) }],
  ['has full disks', NO_SPACE, { full: ['datanode1'] }],
  ['has full disks, as an administrator accepted', 'STEP-LEFT-OUT', { full: ['datanode1'], accepts: true }],
])('if the server %s, a rehearsal ends with %s', async (_, code, server) => {
  const { left = [2, 3], engine = 'OLAP', unclear = [], role = 'none', full = [], error } = server;
  let ids = [1, 2, 3];
  async function run() {
    if (error) throw error;
    return { form: 'table', columns: [{ name: 'id' }], rows: ids.map((id) => [id]) };
  }
  vi.spyOn(sessions, 'onRestoreNode').mockImplementation((_id, _node, work) => work({ run }));
  vi.spyOn(batches, 'dropInBatches').mockImplementation(async () => {
    ids = left;
  });
  vi.spyOn(facts, 'readSelection').mockResolvedValue({
    db: { ...shape, engine, dates: { level: 0 } },
    selection: { tables: [], unclear },
  });
  vi.spyOn(effects, 'requireRestIntact').mockResolvedValue();
  vi.spyOn(nodes, 'requireAllDataNodes').mockResolvedValue();
  vi.spyOn(replication, 'replicationRole').mockResolvedValue(role);
  vi.spyOn(rehearsals, 'serverOf').mockResolvedValue('3.00.2');
  vi.spyOn(rehearsals, 'diskUsage').mockResolvedValue({ over: full, full });
  vi.spyOn(scratch, 'removeScratch').mockResolvedValue();
  vi.spyOn(compatibility, 'updateRehearsal').mockResolvedValue();
  await db().run.deleteMany();
  const accepted = server.accepts ? [tokenOf({ rule: NO_SPACE })] : [];
  const { id: runId } = await db().run.create({
    data: { kind: 'drop-partitions', clusterId, plan: {}, requestedBy: 'anna', accepted },
  });
  expect(await outcome(rehearseDrop.apply({ ...localContext(), clusterId, runId }, shape))).toBe(code);
  expect(await rehearsals.passedIn(clusterId, shape, '3.00.2')).toBe(code === 'done' ? runId : undefined);
});

// @needs hosts=1

import { beforeAll, expect, test, vi } from 'vitest';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { CHECKS } from '@/lib/cluster/compatibility/rehearsal';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { createByDay } from '@/lib/protocols/dolphindb/scratch-tables';
import { withNode } from '@/lib/testing/data';
import { failedChecks, setDoubts } from '@/lib/testing/rehearsal';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { rehearse } from './operation';

// Real delays would make this take a quarter of an hour.
vi.mock(import('@/lib/protocols/dolphindb/reply-times'), async (original) => ({
  ...(await original()),
  repliesLate: () => true,
}));

let clusterId: string;

withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { computeNodesPerHost: 0 });
  clusterId = await deployCluster('main', '/opt/dolphindb', spec);
  for (const engine of ['OLAP', 'TSDB'] as const)
    await withNode(8802, (session) =>
      createByDay(session, `dfs://used_${engine}`, { engine, buckets: 2, tables: ['t'] }),
    );
});

test('on nodes that reply late, the overlapping checks all run and pass, and leave nothing', async () => {
  const runId = await beginAccepting(rehearse, { clusterId }, anna);
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
  const { result, scratch } = (await storedRehearsal(clusterId)) ?? {};
  // The engines share two checks.
  expect(result?.checks.map(({ state }) => state)).toEqual(Array(2 * CHECKS.length - 2).fill('passed'));
  expect([scratch, await onHost(0, 'find /opt -name "deck?rehearsal*"')]).toEqual([undefined, '']);
});

test('a check that runs beside the others still reports its failure', async () => {
  await setDoubts(['missesUpdates']);
  expect((await ended(await beginAccepting(rehearse, { clusterId }, anna))).status).toBe('failed');
  expect(await failedChecks(clusterId)).toEqual(expect.arrayContaining(['values OLAP', 'values TSDB']));
});

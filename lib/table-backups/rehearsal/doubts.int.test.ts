// @needs hosts=1

import { beforeAll, describe, expect, test } from 'vitest';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { createByDay, type Engine } from '@/lib/protocols/dolphindb/scratch-tables';
import { withNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { failedChecks, setDoubts } from '@/lib/testing/rehearsal';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { rehearse } from './operation';

/** The version to test, which decides the engines. */
const VERSION = process.env.REHEARSAL_DOUBTS ?? '';
const KEYED = VERSION.startsWith('2.') ? ['TSDB'] : ['TSDB', 'PKEY', 'IOTDB'];
const ALL = ['OLAP', ...KEYED];
const of = (check: string, engines: string[]) => engines.map((engine) => `${check} ${engine}`);

/** The simulator's switches, and checks that must fail. With none, Deck's procedure copes and every check must pass. */
const matrix: [doubt: string, failed: string[]][] = [
  ['none', []],
  ['dropsOtherTables', of('other-tables', ALL)],
  ['hidesScheme', ['scheme OLAP']],
  ['locksEveryFile', of('backup', ALL)],
  ['skipsPartition', of('backup', ALL)],
  ['listsMergedRows', of('values', KEYED)],
  ['listsDuplicates', []],
  ['hidesRenamed', of('second-backup', ALL)],
  ['keepsOldName', []],
  ['skipsCache', of('values', KEYED)],
  ['missesUpdates', of('values', ALL)],
  ['losesOddValues', ['odd-values OLAP']],
];

describe.runIf(VERSION)('every doubt about the server', () => {
  let clusterId: string;
  withWorld();
  beforeAll(async () => {
    buildPackage(VERSION);
    const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { computeNodesPerHost: 0 });
    clusterId = await deployCluster('main', '/opt/dolphindb', spec, packageOf(VERSION));
    for (const engine of ALL as Engine[])
      await withNode(8802, (session) =>
        createByDay(session, `dfs://used_${engine}`, { engine, buckets: 2, tables: ['t'] }),
      );
  });

  test.each(matrix)('%s', async (doubt, failed) => {
    await setDoubts([doubt]);
    const runId = await beginAccepting(rehearse, { clusterId }, anna);
    const { status } = await ended(runId);
    const { result, scratch } = (await storedRehearsal(clusterId)) ?? {};
    const details = `${await logOf(runId)}\n${JSON.stringify(result?.checks.filter(({ reason }) => reason))}`;
    expect([status, result?.runId], details).toEqual([failed.length > 0 ? 'failed' : 'succeeded', runId]);
    expect(await failedChecks(clusterId), details).toEqual(expect.arrayContaining(failed));
    expect(result?.checks.filter(({ state }) => state === 'unavailable')).toEqual([]);
    expect([scratch, await onHost(0, 'find /opt -name "deck?rehearsal*"')]).toEqual([undefined, '']);
  });
});

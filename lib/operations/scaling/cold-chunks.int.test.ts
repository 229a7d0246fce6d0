import { beforeAll, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokenOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { checkReplicas } from '@/lib/operations/replicas/health/check';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { askNode, rowsIn, script } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { admin, beginAccepting, deployCluster, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { gatherDestroyFacts } from '../destroy/facts';
import { review } from '../operation';
import { nodes } from './operation';
import { placeReplicas } from './place-replicas';

const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
let clusterId: string;

const removal = (alias: string) => ({
  clusterId,
  hosts: [],
  add: [],
  remove: [alias],
  start: true,
  restart: 'later' as const,
  note: '',
});

withNodesWorld();
beforeAll(async () => {
  const spec = defaultHaSpec(hosts, { computeNodesPerHost: 0 });
  spec.nodeSettings.push({ name: 'coldVolumes', value: 'file://opt/dolphindb-cold/<ALIAS>' });
  clusterId = await deployCluster('tiered', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await everywhere('echo 0 > /opt/dolphindb/server/simulator-recovery-ms');
  await script(`t = table(today() - 0..11 as day, 1..12 as v)
db = database("dfs://old", VALUE, [today()])
db.createPartitionedTable(t, "t", "day").append!(t)
setRetentionPolicy(db, 2400, 0, 120)`);
});

test('chunks that turn cold during a removal halt it before the stop, until their lost redundancy is confirmed', async () => {
  registerAction({
    ...placeReplicas,
    async apply(ctx, args) {
      registerAction(placeReplicas);
      await script('pnodeRun(moveHotDataToColdVolume)');
      await placeReplicas.apply(ctx, args);
    },
  });
  const runId = await beginAccepting(nodes, removal('datanode3'), admin);
  expect((await ended(runId)).error?.code).toBe('SETUP-COLD-REDUNDANCY');
  expect(await askNode(addresses[2], 8802, 'getNodeAlias()')).toBe('datanode3');

  await resumeRun({ runId, actor: admin, accepted: [tokenOf({ rule: 'SETUP-COLD-REDUNDANCY' })] });
  expect((await ended(runId)).error).toBeUndefined();
  expect(await rowsIn('dfs://old')).toBe(12);
  const { counts, cold } = await checkReplicas(clusterId, { full: true });
  expect(cold?.missing).toBeGreaterThan(0);
  expect(counts).toEqual(cold);
});

test('a node with the last replica of a cold chunk cannot be replaced', async () => {
  const add = [{ alias: 'datanode4', role: 'datanode' as const, host: addresses[2], port: 8812 }];
  const { findings } = await review(nodes, { ...removal('datanode1'), add });
  expect(findings.filter(forbids).map(({ rule }) => rule)).toContain('SETUP-COLD-LAST-REPLICA');
});

test('destroying the cluster includes its cold volumes', async () => {
  const { paths } = await gatherDestroyFacts(await resolveCluster(clusterId), { clusterId, skipHosts: [] });
  expect(
    paths.filter(({ path, stays }) => !stays && path.startsWith('/opt/dolphindb-cold/datanode1')),
  ).toHaveLength(1);
});

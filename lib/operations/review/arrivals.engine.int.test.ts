// @needs hosts=1 docker
import { expect, test } from 'vitest';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { deploy } from '@/lib/operations/deploy/operation';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { imagePackage, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { sandboxSpec } from '@/lib/testing/sandbox';
import { storeDraft } from '@/lib/testing/world';

withContainerWorld();

test('containers may use a low port, and preload only what their image has', async () => {
  const base = sandboxSpec({ controllers: 1, dataNodes: 1 });
  const nodes = base.nodes.map((node) => (node.role === 'datanode' ? { ...node, port: 882 } : node));
  const clusterId = await storeDraft('boxed', '/opt/dolphindb', base);
  const where = { id: clusterId };
  await db().cluster.update({ where, data: { packageId: await imagePackage('3.00.2') } });
  await storeLayout(db(), clusterId);
  await succeed(deploy, { clusterId, until: 'download' });
  const blockers = async (value: string): Promise<string[]> => {
    const nodeSettings = [...base.nodeSettings, { name: 'preloadModules', value }];
    await db().cluster.update({ where, data: { spec: { ...base, nodes, nodeSettings } } });
    const { findings } = await review(deploy, { clusterId, until: 'start' });
    return findings.filter(forbids).map(({ rule }) => rule);
  };
  expect(await blockers('plugins::mysql')).toEqual([]);
  expect(await blockers('plugins::nope')).toEqual(['DEPLOY-PRELOAD']);
});

// @needs hosts=2 docker
import { describe, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { deployContainers, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { createTable, rowsIn } from '@/lib/testing/data';
import { hasEngine } from '@/lib/testing/images';
import { everywhere } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { review } from '../operation';
import { nodes } from './operation';

describe.runIf(hasEngine())('a node in a container, with a volume of its own', () => {
  withContainerWorld();

  test('moves to another host, and its old container starts again', async () => {
    await everywhere('rm -rf /mnt/own');
    const clusterId = await deployContainers({
      hosts: 2,
      ha: false,
      dataNodesPerHost: 2,
      nodeSettings: { volumes: '/mnt/own/<ALIAS>' },
    });
    await createTable('dfs://kept');
    const { spec } = await resolveCluster(clusterId);
    const change = withMoves(
      spec,
      { hosts: [], add: [], remove: [] },
      { aliases: ['datanode1'], hosts: [spec.hosts[1]] },
    );
    const move = { clusterId, ...change, start: true, restart: 'later', note: '' };
    await onHost(
      0,
      "echo 'services: {agent: {environment: [MINE=1]}}' > /opt/dolphindb/compose.override.yaml",
    );
    expect(
      (await review(nodes, move)).findings.filter(({ rule }) => rule.startsWith('CONTAINER')),
    ).toMatchObject([{ rule: 'CONTAINER-LEFT-BEHIND', seen: 'environment: MINE' }]);
    await succeed(nodes, move);
    expect(await rowsIn('dfs://kept')).toBe(12);
    expect(await onHost(0, 'ls -A /mnt/own/datanode1')).toBe('.deck-moved');
    expect(await onHost(1, 'ls /mnt/own/datanode1/CHUNKS')).toBe('kept');
  });
});

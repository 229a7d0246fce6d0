// @needs hosts=3 docker

import { describe, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { deployContainers, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { createTable, rowsIn } from '@/lib/testing/data';
import { hasEngine } from '@/lib/testing/images';
import { everywhere } from '@/lib/testing/sandbox';
import { nodes } from './operation';

describe.runIf(hasEngine())('a controller in a container, with a dfsMetaDir of its own', () => {
  withContainerWorld();

  test('becomes a Raft group whose metadata is on the hosts', async () => {
    await everywhere('rm -rf /mnt/meta');
    const clusterId = await deployContainers({ hosts: 3, ha: false, dfsMetaDir: '/mnt/meta/c' });
    await createTable('dfs://kept');
    const { spec } = await resolveCluster(clusterId);
    await succeed(nodes, {
      clusterId,
      ...withHighAvailability(spec, spec.hosts.slice(1)),
      start: true,
      restart: 'later',
      note: '',
    });
    expect(await rowsIn('dfs://kept')).toBe(12);
    expect(await everywhere('ls /mnt/meta/c-controller?')).toEqual(Array(3).fill('DFSMetaLog.0'));
  });
});

// @needs hosts=2
import { beforeAll, expect, test } from 'vitest';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { finalizeDirectoryMove } from '@/lib/operations/disks/finalize';
import { moveDirectory } from '@/lib/operations/disks/move';
import { review } from '@/lib/operations/operation';
import { services } from '@/lib/operations/services/operation';
import { succeed } from '@/lib/testing/container-cluster';
import { askNode } from '@/lib/testing/data';
import { addresses, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployCluster, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { nodes } from './operation';

const VOLUME = '/srv/new/volume';
// The compute node keeps the first host's agent in the cluster.
const spec = sandboxSpec({ controllers: 1, dataNodes: 1, computeNodes: 1 });
const { port } = spec.nodes.find(({ alias }) => alias === 'datanode1');
let clusterId: string;

const move = () => ({
  clusterId,
  ...withMoves(
    spec,
    { hosts: [], add: [], remove: [] },
    { aliases: ['datanode1'], hosts: [{ name: 'P2', address: addresses[1] }] },
  ),
  start: true,
  restart: 'later',
  note: '',
});

withNodesWorld(() => everywhere('rm -rf /srv/new'));
beforeAll(async () => {
  clusterId = await deployCluster('one', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await succeed(services('install'), { clusterId });
  const table = 't = table(1..12 as k); db.createPartitionedTable(t, "t", "k").append!(t)';
  await askNode(addresses[0], port, `db = database("dfs://kept", VALUE, 1..12); ${table}`);
  await everywhere('mkdir -p /srv/new');
  await succeed(moveDirectory, { clusterId, alias: 'datanode1', to: VOLUME });
  await succeed(finalizeDirectoryMove, { clusterId, alias: 'datanode1' });
});

test('a file that cannot be copied blocks the move before the cluster stops', async () => {
  await onHost(0, `mkdir ${VOLUME}/notes; touch '${VOLUME}/notes/a\\b'`);
  const { findings } = await review(nodes, move());
  await onHost(0, `rm -r ${VOLUME}/notes`);
  expect(findings).toContainEqual(
    expect.objectContaining({ rule: 'BACKUP-ODD-FILE', severity: 'error', seen: `${VOLUME}/notes/a\\b` }),
  );
});

test('a name in GBK blocks the move before the cluster stops', async () => {
  await onHost(0, `mkdir ${VOLUME}/notes; touch ${VOLUME}/notes/$(printf '\\326\\320').csv`);
  const { findings } = await review(nodes, move());
  await onHost(0, `rm -r ${VOLUME}/notes`);
  expect(findings).toContainEqual(
    expect.objectContaining({ rule: 'SETUP-MOVE-NAME', seen: expect.stringContaining(`${VOLUME}/notes/`) }),
  );
});

test('the old host’s service does not wait for a moved volume that has left with its node', async () => {
  await succeed(nodes, move());
  expect(await askNode(addresses[1], port, 'exec count(*) from loadTable("dfs://kept", "t")')).toBe(12);
});

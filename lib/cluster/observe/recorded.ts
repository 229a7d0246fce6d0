// The part of a cluster's state that is in Deck's database. Everything that must be observed is "unknown".
import 'server-only';
import { type Destroyed, destroyedOf } from '@/lib/cluster/records/destroyed';
import { isContainerized } from '@/lib/cluster/records/layout';
import { declaredLostOf } from '@/lib/cluster/records/lost-hosts';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { hostsOf, layoutInclude, noSuchCluster, rowsOf } from '@/lib/cluster/records/resolve-cluster';
import { skippedWorkOf } from '@/lib/cluster/records/skipped-work';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { db, type Tx } from '@/lib/platform/db/client';
import { soundState } from '@/lib/state/layout';
import type { ClusterState, HostState, Unfinished } from '@/lib/state/types';
import { readRuns } from './unfinished';

const host = { select: { id: true, name: true, address: true, nodeAddress: true, port: true } };
const select = {
  name: true,
  spec: true,
  progress: true,
  installations: { ...layoutInclude.installations, take: 1 },
  hosts: { select: { host, nodeAddress: true } },
};

/** For a draft whose spec is not valid yet. */
const NO_LAYOUT = { hosts: [], nodes: [], placements: [], replicasApart: false };

function destruction({ name, nodes, state, isFinal }: Destroyed): Unfinished {
  return {
    kind: 'destroy',
    title: { en: `Destroy ${name}`, zh: `销毁 ${name}` },
    holds: nodes.map(({ alias }) => alias),
    exits: {
      ...(state === 'partial' && { finish: { operation: 'destroy', input: {} } }),
      ...(!isFinal && { revert: { operation: 'destroy-revert', input: {} } }),
    },
  };
}

/** Like `recordedState`, without what follows from runs, so a transaction can read it. */
export async function recordedLayout(clusterId: string, tx: Tx = db()): Promise<ClusterState> {
  const cluster = await tx.cluster.findUnique({ where: { id: clusterId }, select });
  if (!cluster) throw noSuchCluster();
  const spec = ClusterSpec.safeParse(cluster.spec).data;
  const layout = spec ? soundState(spec) : NO_LAYOUT;
  const maintained = await hostsInMaintenance(clusterId, tx);
  const lost = await declaredLostOf(clusterId, tx);
  const skipped = await skippedWorkOf(clusterId, tx);
  const members = new Map(
    hostsOf(cluster).map(({ address }, index) => [address, cluster.hosts[index]?.host]),
  );
  const hostState = ({ address }: HostState): HostState => {
    const member = members.get(address);
    const id = member?.id ?? address;
    const phase = maintained.find(({ hostId }) => hostId === id)?.phase;
    const missed = skipped.get(id);
    return {
      id,
      address,
      access: 'unknown',
      seenByPeers: 'unknown',
      ...(member && { name: member.name, sshPort: member.port }),
      ...(member && member.address !== address && { sshAddress: member.address }),
      ...(phase && phase !== 'over' && { maintenance: phase }),
      ...(lost.includes(id) && { declaredLost: true }),
      ...(missed && { skipped: missed }),
    };
  };
  const destroyed = destroyedOf(cluster);
  return {
    ...layout,
    clusterId,
    name: cluster.name,
    at: Date.now(),
    containerized: rowsOf(cluster).some(isContainerized),
    hosts: layout.hosts.map(hostState),
    nodes: layout.nodes.map((node) => ({ ...node, condition: 'unknown', inContact: 'unknown' })),
    unfinished: destroyed ? [destruction(destroyed)] : [],
  };
}

/** Contacts nobody. Throws NOT-FOUND. */
export async function recordedState(clusterId: string): Promise<ClusterState> {
  const state = await recordedLayout(clusterId);
  return { ...state, ...(await readRuns(state)) };
}

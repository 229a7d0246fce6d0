import 'server-only';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { statusAfterElection } from '@/lib/cluster/rollout/status-snapshot';
import { forbids } from '@/lib/core/findings/finding';
import { hasColdVolumes } from '@/lib/core/topology/replicas';
import { withoutNodes } from '@/lib/operations/scaling/cold-chunks';
import { ASK_MS } from '@/lib/operations/scaling/findings';
import { peerFindings } from '@/lib/operations/scaling/presence';
import { type LoneChunks, loneChunks } from '@/lib/protocols/dolphindb/chunks';
import { coldLosses } from '@/lib/protocols/dolphindb/cold-chunks';
import { isInContact } from '@/lib/protocols/dolphindb/leader';
import type { ReviewContext } from '@/lib/runs/review-context';
import { type Fate, fatesOf } from './fates';
import { unfinishedRebuilds } from './reader';
import { gatherReinstall, type Reinstall, requireHost } from './reinstall-facts';

export interface RebuildFacts extends Reinstall {
  fates: Fate[];
  isUnfinished: boolean;
  /** The other hosts' running nodes. Undefined without a leader. */
  online: string[] | undefined;
  /** The chunks that only the damaged nodes had. Undefined without a leader. */
  lone: LoneChunks | undefined;
  /** The cold chunks that keep too few replicas. Undefined without a leader or cold volumes. */
  coldShort?: LoneChunks | undefined;
}

/** Returns the host if Deck finds no node running there. Its peers may still reach some at that address. Pure. */
export const seemingLost = ({ hosts }: ResolvedCluster, { nodes, address }: Reinstall): string[] =>
  hosts.length > 1 && !nodes.some(({ isRunning }) => isRunning) ? [address] : [];

export async function gatherFacts(
  cluster: ResolvedCluster,
  input: { host: string },
  context: ReviewContext,
): Promise<RebuildFacts> {
  const host = await requireHost(cluster, input.host);
  // First, to give an election time: the host may have had the leader.
  const reinstall = await gatherReinstall(cluster, host.id);
  const controllers = controllersOf(cluster);
  const live = await statusAfterElection(cluster, context);
  const down = reinstall.nodes.filter(({ isRunning }) => !isRunning).map(({ alias }) => alias);
  const up = [
    ...live.nodes.filter((node) => node.online),
    ...controllers.filter((_, at) => isInContact(live.controllers[at])),
  ];
  const online = live.leader
    ? up.map(({ alias }) => alias).filter((alias) => !down.includes(alias))
    : undefined;
  const damaged = fatesOf(reinstall.lost, false).flatMap(({ node, starts }) =>
    starts === 'empty' && node.role === 'datanode' ? node.alias : [],
  );
  const sources = dataHoldersOf(cluster)
    .filter(({ alias, hostId }) => hostId === host.id || online?.includes(alias))
    .map(({ alias }) => alias);
  const lone =
    online &&
    (await onLeaderOf(cluster, ASK_MS, (session) =>
      loneChunks(session, damaged, sources, { isOffline: true }),
    ));
  const layout = { ...withoutNodes(cluster.spec, damaged), isOffline: true };
  const cold =
    online && damaged.length > 0 && hasColdVolumes(cluster.spec)
      ? await onLeaderOf(cluster, ASK_MS, (session) => coldLosses(session, layout))
      : undefined;
  const seen = await peerFindings(cluster, seemingLost(cluster, reinstall));
  return {
    ...reinstall,
    findings: [...reinstall.findings, ...seen.filter(forbids)],
    fates: fatesOf(reinstall.lost, lone?.count !== 0),
    isUnfinished: (await unfinishedRebuilds(cluster.id)).some(({ hostId }) => hostId === host.id),
    online,
    lone,
    coldShort: cold?.short,
  };
}

/** Returns whether a leader will be there to start the nodes. Pure. */
export const canStart = (cluster: ResolvedCluster, { online, hostId }: RebuildFacts): boolean =>
  online !== undefined || controllersOf(cluster).every((node) => node.hostId === hostId);

/** Returns the data nodes of other hosts that are known to be down. Pure. */
export const othersDown = (cluster: ResolvedCluster, { online, hostId }: RebuildFacts): string[] =>
  dataHoldersOf(cluster).flatMap((node) =>
    node.hostId !== hostId && online?.includes(node.alias) === false ? node.alias : [],
  );

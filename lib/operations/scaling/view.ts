import 'server-only';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { LicenceFacts } from '@/lib/core/lint/facts';
import { claimedGb } from '@/lib/core/topology/claims';
import { lintFacts } from '@/lib/inventory/hosts/lint-facts';
import { db } from '@/lib/platform/db/client';
import { blockingRuns } from '@/lib/runs/transitions';
import { openMoves } from './finalize';
import { ASK_MS } from './findings';
import { joiningHosts } from './joining';
import type { RevertibleChange, SetupView, UnfinishedChange } from './schemas';
import { findRevertibleChange, findUnfinishedChange } from './unfinished-change';

/**
 * Returns the Scaling page's initial data: the nodes, their states according to the leader, and the hosts that
 * could join. Throws NOT-FOUND.
 */
export async function setupView(clusterId: string): Promise<SetupView> {
  const cluster = await resolveCluster(clusterId);
  const [licence, live, candidates, claims, marks, run, half, back, moves, hosts] = await Promise.all([
    db().licence.findFirst({
      where: { clusters: { some: { id: clusterId } } },
      select: { maxNodes: true, details: true },
    }),
    askLeader(controllersOf(cluster), ASK_MS),
    joiningHosts(cluster),
    readClaims(clusterId),
    db().restartMark.findMany({ where: { clusterId }, select: { alias: true } }),
    db().run.findFirst({ where: { clusterId, ...blockingRuns }, select: { id: true } }),
    findUnfinishedChange(clusterId),
    findRevertibleChange(clusterId),
    openMoves(clusterId),
    db().host.findMany({ select: { address: true, nodeAddress: true, facts: true } }),
  ]);
  const measured = hosts.flatMap((host) => lintFacts(host) ?? []);
  return {
    clusterId,
    name: cluster.name,
    spec: cluster.spec,
    candidates,
    claims,
    memory: {
      hosts: Object.fromEntries(
        measured.flatMap(({ address, memoryGb }) => (memoryGb ? [[address, memoryGb]] : [])),
      ),
      claimed: Object.fromEntries(measured.map(({ address }) => [address, claimedGb(claims, address)])),
      licenceGb: (licence?.details as LicenceFacts | undefined)?.maxMemoryPerNodeGb,
    },
    oldCopies: [...new Set(moves.map(({ from }) => from.address))],
    marked: marks.map(({ alias }) => alias),
    ...(licence && { maxNodes: licence.maxNodes }),
    ...(live.leader && { online: live.nodes.filter((node) => node.online).map(({ alias }) => alias) }),
    ...(live.leader?.alias && { leader: live.leader.alias }),
    ...(run && { activeRun: run.id }),
    ...(half && { half: shownHalf(half) }),
    ...(back && { revertible: shownBack(back) }),
  };
}

const shownBack = ({ origin, nodeChange }: RevertibleChange): RevertibleChange => ({ origin, nodeChange });

const shownHalf = ({
  runId,
  origin,
  canResume,
  held,
  takesBack,
  isRehearsal,
  canFinish,
  nodeChange,
}: UnfinishedChange): UnfinishedChange => ({
  runId,
  origin,
  canResume,
  held,
  takesBack,
  isRehearsal,
  canFinish,
  nodeChange,
});

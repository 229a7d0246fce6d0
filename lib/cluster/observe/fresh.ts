import 'server-only';
import pMap from 'p-map';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { controllersOf } from '@/lib/cluster/records/layout';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isElecting, takeSnapshot } from '@/lib/cluster/rollout/status-snapshot';
import { groupBy } from '@/lib/core/group-by';
import type { ReviewContext } from '@/lib/runs/review-context';
import { isCurrent } from '@/lib/state/streaks';
import type { ClusterState } from '@/lib/state/types';
import { withBlocked } from './blocked';
import { withEmptied } from './emptied';
import { type HostEvidence, listedOnline, withEvidence } from './evidence';
import { inspectHost, isDead } from './inspect-host';
import { withLostAddresses } from './lost-address';
import { askPeers, type PeerReport } from './peers';
import { type Guesses, presume } from './presume';
import { recordedState } from './recorded';
import { refreshUnfinished } from './unfinished';

const HOSTS_AT_ONCE = 50;

interface Asking {
  /** Gets the controllers' replies. */
  views?: ReviewContext['views'];
  /** From `presuming`. Without them, Deck waits for every time-out. */
  guesses?: Guesses | undefined;
}

function presumeUnseen(
  guesses: Guesses | undefined,
  reports: Promise<Map<string, PeerReport>>,
  hosts: HostEvidence[],
): Promise<Map<string, PeerReport>> {
  return presume(
    guesses,
    reports,
    async () => new Map(hosts.map(({ address }) => [address, { seen: 'no' as const, listening: [] }])),
    (found) => [...found.values()].every(({ seen, unproven }) => seen === 'no' && !unproven),
  );
}

/** Returns the recorded state with what hosts, controllers and peers report now. Never throws on network errors. */
export function freshState(cluster: ResolvedCluster, { views, guesses }: Asking = {}): Promise<ClusterState> {
  return survey(async () => {
    await refreshUnfinished(cluster.id);
    const recorded = await recordedState(cluster.id);
    if (cluster.installations.length === 0) return recorded;
    const asking = takeSnapshot(controllersOf(cluster), views);
    const byHost = groupBy(cluster.installations, ({ hostId }) => hostId).values();
    const [view, hosts] = await Promise.all([
      asking,
      pMap(byHost, (own) => inspectHost(own, asking, guesses), { concurrency: HOSTS_AT_ONCE }),
    ]);
    const online = listedOnline(view);
    const isInDoubt = ({ signedIn, responding }: HostEvidence): boolean => {
      if (!responding) return false;
      if (responding.length === 0) return !signedIn;
      return online.size > 0 && !responding.some((alias) => online.has(alias));
    };
    const doubted = hosts.filter(isInDoubt);
    const reports = askPeers(
      cluster,
      doubted.map(({ address }) => address),
      hosts.flatMap(({ address, signedIn }) => (signedIn ? [] : address)),
    );
    const isGone = (host: HostEvidence): boolean =>
      isDead(host) && !recorded.nodes.some((node) => node.host === host.address && online.has(node.alias));
    // The peers will hardly reach a host that neither Deck nor the leader hears from.
    const peers = await (view.leader && doubted.every(isGone)
      ? presumeUnseen(guesses, reports, doubted)
      : reports);
    // While Deck waited for the hosts, an election may have ended, or the leader may have dropped a dead host.
    const isStale =
      isElecting(view) ||
      (view.leader && hosts.some(({ error, responding }) => error && !responding?.length));
    const state = withEvidence(
      recorded,
      isStale ? await takeSnapshot(controllersOf(cluster), views) : view,
      hosts.map((host) => ({ ...host, peers: peers.get(host.address) })),
    );
    const memory = await probeNote(cluster.id, 'memory');
    const remembered = memory &&
      isCurrent(memory, state.at) && {
        memory: { at: memory.at, nodes: memory.nodes, stalled: memory.stalled },
      };
    const located = await withLostAddresses({ ...state, ...remembered }, hosts);
    return withEmptied(cluster, await withBlocked(cluster, located, memory?.blocked));
  });
}

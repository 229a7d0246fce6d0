import 'server-only';
import pMap from 'p-map';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import { findNode } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { askSettled } from '@/lib/cluster/installations/sessions/leader';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { controllersOf, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError, toAppError } from '@/lib/core/errors';
import { groupBy } from '@/lib/core/group-by';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ClusterState } from '@/lib/state/types';
import { withEmptied } from './emptied';
import { type HostEvidence, listedOnline, withEvidence } from './evidence';
import { askPeers } from './peers';
import { recordedState } from './recorded';
import { refreshUnfinished } from './unfinished';

const HOSTS_AT_ONCE = 50;
const LOGIN_MS = 15_000;

async function processAges(conn: HostConnection, own: ResolvedInstallation[]): Promise<HostEvidence['ages']> {
  const ages = new Map<string, number>();
  try {
    for (const at of own) {
      const processes = await processesOf({ conn, signal: AbortSignal.timeout(CHECK_MS) }, at);
      for (const node of nodesIn(at)) {
        const process = findNode(processes, node);
        if (process) ages.set(node.alias, process.ageMs);
      }
    }
    return ages;
  } catch (error) {
    if (!isAppError(error)) throw error;
    return undefined;
  }
}

/** A host whose nodes the leader lists as online costs one login and no command. */
async function inspectHost(
  own: [ResolvedInstallation, ...ResolvedInstallation[]],
  view: Promise<LeaderView>,
): Promise<HostEvidence> {
  const [{ hostId, address, watchedOnly }] = own;
  const nodes = own.flatMap(nodesIn);
  const isSound = async (): Promise<boolean> => {
    const online = listedOnline(await view);
    const silent = (await view).controllers.some(({ host, reachable }) => host === address && !reachable);
    return !silent && nodes.every(({ alias }) => online.has(alias));
  };
  const overSsh = async (): Promise<Pick<HostEvidence, 'signedIn' | 'ages' | 'error'>> => {
    if (watchedOnly) return {};
    const conn = await sharedConnection(hostId, { timeoutMs: LOGIN_MS }).catch(toAppError);
    if (isAppError(conn)) return { error: conn.code };
    return closeAfter(conn, async () => ({
      signedIn: true,
      ages: (await isSound()) ? undefined : await processAges(conn, own),
    }));
  };
  const askNodes = async (): Promise<string[]> => {
    // A node whose certificate Deck rejects has responded too.
    const responds = await Promise.all(nodes.map((node) => answers(node).catch(() => true)));
    return nodes.flatMap(({ alias }, at) => (responds[at] ? alias : []));
  };
  const [ssh, responding] = await Promise.all([
    overSsh(),
    isSound().then((sound) => (sound ? undefined : askNodes())),
  ]);
  const answered = responding ?? (ssh.error ? await askNodes() : undefined);
  const sample = nodes.find(({ alias }) => answered?.includes(alias) ?? true);
  const version = sample && (await versionOf(sample).catch(() => undefined));
  return { address, ...ssh, responding: answered, version };
}

/** Returns the recorded state with what hosts, controllers and peers report now. Never throws on network errors. */
export function freshState(cluster: ResolvedCluster): Promise<ClusterState> {
  return survey(async () => {
    await refreshUnfinished(cluster.id);
    const recorded = await recordedState(cluster.id);
    if (cluster.installations.length === 0) return recorded;
    const asking = askSettled(controllersOf(cluster));
    const byHost = groupBy(cluster.installations, ({ hostId }) => hostId).values();
    const [view, hosts] = await Promise.all([
      asking,
      pMap(byHost, (own) => inspectHost(own, asking), { concurrency: HOSTS_AT_ONCE }),
    ]);
    const online = listedOnline(view);
    const isInDoubt = ({ signedIn, responding }: HostEvidence): boolean => {
      if (!responding) return false;
      if (responding.length === 0) return !signedIn;
      return online.size > 0 && !responding.some((alias) => online.has(alias));
    };
    const peers = await askPeers(
      cluster,
      hosts.filter(isInDoubt).map(({ address }) => address),
      hosts.flatMap(({ address, signedIn }) => (signedIn ? [] : address)),
    );
    const state = withEvidence(
      recorded,
      view,
      hosts.map((host) => ({ ...host, peers: peers.get(host.address) })),
    );
    return withEmptied(cluster, state);
  });
}

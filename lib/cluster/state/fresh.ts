import 'server-only';
import pMap from 'p-map';
import { findNode } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { controllersOf, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isElecting, takeSnapshot } from '@/lib/cluster/rollout/status-snapshot';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError, toAppError } from '@/lib/core/errors';
import { groupBy } from '@/lib/core/group-by';
import { holdsData } from '@/lib/core/topology/roles';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { repliesLate } from '@/lib/protocols/dolphindb/reply-times';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ClusterState } from '@/lib/state/types';
import { withBlocked } from './blocked';
import { withEmptied } from './emptied';
import { type HostEvidence, listedOnline, withEvidence } from './evidence';
import { askPeers } from './peers';
import { recordedState } from './recorded';
import { refreshUnfinished } from './unfinished';

const HOSTS_AT_ONCE = 50;
const LOGIN_MS = 15_000;
const ANSWER_MS = 3000;

type Reply = 'responds' | 'silent' | 'none';

async function replyOf(node: NodeArgs): Promise<Reply> {
  try {
    (await openNode(node, ANSWER_MS)).close();
    return 'responds';
  } catch (error) {
    // A node whose certificate Deck rejects has responded too.
    if (isDdbError(error, 'DDB-CERTIFICATE', 'DDB-UNENCRYPTED')) return 'responds';
    return isDdbError(error, 'DDB-TIMEOUT') ? 'silent' : 'none';
  }
}

async function readProcesses(
  conn: HostConnection,
  own: ResolvedInstallation[],
): Promise<Pick<HostEvidence, 'ages' | 'halted'>> {
  const halted: string[] = [];
  const ages = new Map<string, number>();
  try {
    for (const at of own) {
      const processes = await processesOf({ conn, signal: AbortSignal.timeout(CHECK_MS) }, at);
      for (const node of nodesIn(at)) {
        const process = findNode(processes, node);
        if (process) ages.set(node.alias, process.ageMs);
        if (process?.halted) halted.push(node.alias);
      }
    }
    return { ages, halted };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return {};
  }
}

/** A sound host costs one login and no command. */
async function inspectHost(
  own: [ResolvedInstallation, ...ResolvedInstallation[]],
  view: Promise<LeaderView>,
): Promise<HostEvidence> {
  const [{ hostId, address, watchedOnly }] = own;
  const nodes = own.flatMap(nodesIn);
  const replies = new Map<NodeArgs, Promise<Reply>>();
  const ask = (node: NodeArgs): Promise<Reply> => {
    const reply = replies.get(node) ?? replyOf(node);
    replies.set(node, reply);
    return reply;
  };
  // The leader lists a node for some seconds after it has died or hung.
  const ofData = Promise.all(nodes.filter(holdsData).map(ask));
  const isSound = async (): Promise<boolean> => {
    const online = listedOnline(await view);
    const silent = (await view).controllers.some(({ host, reachable }) => host === address && !reachable);
    return (
      !silent &&
      nodes.every(({ alias }) => online.has(alias)) &&
      (await ofData).every((reply) => reply === 'responds')
    );
  };
  const overSsh = async (): Promise<Pick<HostEvidence, 'signedIn' | 'ages' | 'halted' | 'error'>> => {
    if (watchedOnly) return {};
    const conn = await sharedConnection(hostId, { timeoutMs: LOGIN_MS }).catch(toAppError);
    if (isAppError(conn)) return { error: conn.code };
    return closeAfter(conn, async () => ({
      signedIn: true,
      ...(!(await isSound()) && (await readProcesses(conn, own))),
    }));
  };
  const giving = async (wanted: Reply): Promise<string[]> => {
    const given = await Promise.all(nodes.map(ask));
    return nodes.flatMap(({ alias }, at) => (given[at] === wanted ? alias : []));
  };
  const [ssh, responding] = await Promise.all([
    overSsh(),
    isSound().then((sound) => (sound ? undefined : giving('responds'))),
  ]);
  const answered = responding ?? (ssh.error ? await giving('responds') : undefined);
  const sample = nodes.find(({ alias }) => answered?.includes(alias) ?? true);
  const version = sample && (await versionOf(sample).catch(() => undefined));
  const silent = answered ? await giving('silent') : [];
  const slow = nodes.flatMap(({ alias, port }) => (repliesLate(`${address}:${port}`) ? alias : []));
  return { address, ...ssh, responding: answered, silent, slow, version };
}

/** Returns the recorded state with what hosts, controllers and peers report now. Never throws on network errors. */
export function freshState(cluster: ResolvedCluster): Promise<ClusterState> {
  return survey(async () => {
    await refreshUnfinished(cluster.id);
    const recorded = await recordedState(cluster.id);
    if (cluster.installations.length === 0) return recorded;
    const asking = takeSnapshot(controllersOf(cluster));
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
    // While Deck waited for the hosts, an election may have ended, or the leader may have dropped a dead host.
    const isStale =
      isElecting(view) ||
      (view.leader && hosts.some(({ error, responding }) => error && !responding?.length));
    const state = withEvidence(
      recorded,
      isStale ? await takeSnapshot(controllersOf(cluster)) : view,
      hosts.map((host) => ({ ...host, peers: peers.get(host.address) })),
    );
    return withEmptied(cluster, await withBlocked(cluster, state));
  });
}

import 'server-only';
import pMap from 'p-map';
import { everyHeld } from '@/lib/cluster/installations/sessions/held';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import { messageCleaner } from '@/lib/monitoring/logs/clean';
import { statusHub } from '@/lib/monitoring/status/hub';
import type { WatchedCluster } from '@/lib/monitoring/status/inventory';
import { db } from '@/lib/platform/db/client';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import { noteTotals } from './history';
import { dropMoved } from './links';
import { type Pace, paceOf, SWEEP_MS, TICK_MS, viewedPace } from './pace';
import { ASK_MS, readNode } from './read-node';
import { type ClusterStreams, newNode, type WatchedNode } from './state';
import { allStreams, saveStreams, streamsOf } from './store';

const PARALLEL = 8;
const notRunning: Text = { en: 'The node is not running or does not respond.', zh: '节点未运行或无响应。' };
const inRun: Text = {
  en: 'A run is changing the cluster. Deck reads the node later.',
  zh: '有任务正在变更集群，Deck 稍后再读取该节点。',
};
const noLeader: Text = { en: 'Deck cannot reach a leader.', zh: 'Deck 无法连接到 leader。' };

interface Round {
  cluster: ClusterStreams;
  inventory: WatchedCluster;
  leader: string | undefined;
  pace: Pace;
  now: number;
  isSweep: boolean;
  /** Read when the first session is opened. */
  account?: Promise<DdbCredentials>;
}

export function release(node: WatchedNode): void {
  if (!node.session) return;
  node.session.close();
  everyHeld().delete(node.session);
  node.session = undefined;
}

function markUnread({ cluster, leader }: Round, node: WatchedNode, why: Text): void {
  release(node);
  for (const reading of [node.streams, node.engines, node.jobs]) reading.why = why;
  if (node.alias === leader && cluster.replication.value !== null) cluster.replication.why = why;
  if (node.alias !== cluster.graphNode) return;
  cluster.graphNode = undefined;
  if (cluster.graphs.value?.length) cluster.graphs.why = why;
}

function intervalOf(
  { cluster, inventory, leader, pace, now }: Round,
  { alias, activity, jobs }: WatchedNode,
): number {
  const viewed = viewedPace(cluster, now);
  const speaksForCluster =
    alias === leader ? inventory.replication : alias === cluster.graphNode && cluster.graphs.value?.length;
  if (speaksForCluster) return Math.min(viewed, pace.troubled);
  return inventory.nodeArgs.get(alias)?.role === 'controller' && !jobs.why
    ? SWEEP_MS
    : Math.min(viewed, pace[activity]);
}

function accountFor(round: Round, args: NodeArgs): Promise<DdbCredentials> {
  const { id, nodeArgs } = round.inventory;
  round.account ??= consoleAccount(id, [...nodeArgs.values()]);
  return round.account.catch((error: unknown) => {
    // One unconfirmed address must not hide the other nodes.
    if (isAppError(error) && error.code === 'CLUSTER-ACCOUNT-ADDRESS') return consoleAccount(id, [args]);
    throw error;
  });
}

async function visit(round: Round, node: WatchedNode): Promise<void> {
  const { cluster, inventory, now, isSweep } = round;
  const args = inventory.nodeArgs.get(node.alias);
  if (!args || !cluster.clean) return;
  const withJobs = isSweep || node.jobs.at === 0 || node.jobs.why !== undefined || now >= node.jobsDueAt;
  if (withJobs) node.jobsDueAt = Number.POSITIVE_INFINITY;
  node.triedAt = Date.now();
  node.isWanted = false;
  try {
    // A kept session must not outlive the account that it was opened with.
    if (isSweep && node.session?.user !== (await accountFor(round, args)).user) release(node);
    if (!node.session?.open || node.session.site !== `${args.address}:${args.port}`) release(node);
    node.session ??= await openSignedIn(args, await accountFor(round, args), ASK_MS, { unshared: true });
    const { session } = node;
    everyHeld().add(session);
    if (args.role !== 'controller') cluster.graphNode ??= node.alias;
    const isLeader = node.alias === round.leader;
    await readNode({
      cluster,
      inventory,
      node,
      session,
      clean: cluster.clean,
      withJobs,
      isLeader,
      everyMs: round.pace.active,
    });
    // The server may have ended the login.
    const hasFailed = args.role === 'controller' ? cluster.replication.why : node.streams.why;
    if (hasFailed || intervalOf(round, node) >= SWEEP_MS) release(node);
  } catch (error) {
    noteFault(error);
    markUnread(round, node, toAppError(error).text);
  }
}

async function followInventory(cluster: ClusterStreams, inventory: WatchedCluster): Promise<void> {
  // The paths are unknown for the moment, which does not mean that the nodes are gone.
  if (cluster.inventory === inventory || inventory.nodeArgs.size === 0) return;
  const { clusterId, nodes } = cluster;
  for (const { alias, role } of inventory.nodeArgs.values())
    if (role !== 'agent' && !nodes.has(alias)) nodes.set(alias, newNode(alias));
  for (const [alias, node] of nodes) {
    if (inventory.nodeArgs.has(alias)) continue;
    release(node);
    await db().streamWatch.deleteMany({ where: { clusterId, alias } });
    nodes.delete(alias);
    if (alias === cluster.graphNode) cluster.graphNode = undefined;
  }
  if (!inventory.replication)
    cluster.replication = { value: null, at: 0, expiresAt: Number.POSITIVE_INFINITY };
  else if (cluster.replication.value === null) cluster.replication = { at: 0, expiresAt: 0 };
  cluster.inventory = inventory;
}

function isDue(round: Round, node: WatchedNode): boolean {
  if (round.isSweep || node.isWanted || round.now >= node.jobsDueAt) return true;
  const everyMs = intervalOf(round, node);
  if (everyMs < SWEEP_MS) return round.now - node.triedAt >= everyMs - TICK_MS / 2;
  release(node);
  return false;
}

async function collect(clusterId: string, pace: Pace, isSweep: boolean): Promise<void> {
  const { inventory, status } = statusHub().pollers.get(clusterId) ?? {};
  if (!inventory || !status) return;
  const cluster = await streamsOf(clusterId);
  await followInventory(cluster, inventory);
  const round: Round = { cluster, inventory, leader: status.leader?.alias, pace, now: Date.now(), isSweep };
  if (inventory.replication && !round.leader)
    cluster.replication.why = isStandalone(inventory) ? notRunning : noLeader;
  const run = statusHub().activeRuns.get(clusterId);
  // A run may be replacing the accounts, and one rejected login would pause all others.
  const mayLogIn = isSweep || !run || run.background;
  const away = new Set(run?.away);
  const due: WatchedNode[] = [];
  for (const { alias, health } of status.nodes) {
    const node = cluster.nodes.get(alias);
    if (!node || health === 'unknown') continue;
    if (away.has(alias) || health !== 'running') {
      markUnread(round, node, away.has(alias) ? inRun : notRunning);
      node.triedAt = 0;
    } else if (isDue(round, node)) {
      if (mayLogIn || node.session?.open) due.push(node);
      else markUnread(round, node, inRun);
    }
  }
  if (due.length === 0) return;
  if (isSweep || !cluster.clean) cluster.clean = await messageCleaner(clusterId);
  await pMap(due, (node) => visit(round, node), { concurrency: PARALLEL });
  dropMoved(cluster, Date.now());
  noteTotals(cluster, Date.now());
  await saveStreams(cluster);
}

const inTurn = () => singleton('streams-turns', keyedMutex);

/** Reads the nodes of a cluster that are due. Does nothing while the last call is still at work. */
export async function pollStreams(
  clusterId: string,
  pace: Pace = paceOf(allStreams().values()),
): Promise<void> {
  const cluster = await streamsOf(clusterId);
  if (cluster.isPolling) return;
  cluster.isPolling = true;
  try {
    await inTurn()(clusterId, () => collect(clusterId, pace, false));
  } finally {
    cluster.isPolling = false;
  }
}

/** Reads the jobs and streams of every running node. Returns the nodes whose jobs could not be read. */
export async function sweepNodes(clusterId: string): Promise<{ node: string; why: Text }[]> {
  await inTurn()(clusterId, () => collect(clusterId, paceOf(allStreams().values()), true));
  const { nodes } = await streamsOf(clusterId);
  return [...nodes.values()].flatMap(({ alias, jobs: { why } }) =>
    why && why !== notRunning && why !== inRun ? [{ node: alias, why }] : [],
  );
}

// Applies what the poller and the probes have seen to the recorded state. Pure.

import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { isLaunched } from '@/lib/core/topology/roles';
import { leaderAmong } from '@/lib/monitoring/status/live-state';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { remember } from '@/lib/state/memory';
import type { ClusterState } from '@/lib/state/types';
import { observedHost } from './build-hosts';
import { observedNode, withRestartedWorkers } from './build-nodes';
import { type Observations, unlessRepaired, withCredibleTimes } from './observations';

function failingOf(all: Observations): ClusterState['failing'] {
  const why = (rule: string): Text | undefined =>
    unlessRepaired(all.tables, all)?.problems.find((problem) => problem.rule === rule)?.message;
  const reads = why('read-failed') ?? why('databases-missing');
  const writes = why('write-failed') ?? why('databases-missing');
  return reads || writes ? { reads, writes } : undefined;
}

function unlistedHostsOf({ hosts, activeRun }: ClusterState, { status }: Observations): string[] {
  // A run may start nodes before it records their host.
  if (activeRun && !activeRun.background) return [];
  const found = new Set<string>();
  for (const { health, host } of status.nodes) if (health === 'running') found.add(host);
  for (const { address } of hosts) found.delete(address);
  return [...found];
}

/** By then, the replica check has confirmed which replicas of a returned node are stale. */
const CONFIRM_MS = 15 * 60_000;

const isRebuilding = ({ unfinished }: ClusterState, address: string): boolean =>
  unfinished.some(({ kind, exits }) => kind === 'rebuild' && exits.repeat?.input.host === address);

function isCatchingUp(node: NodeStatus, { replicaCheck, now }: Observations): boolean {
  if (!replicaCheck || !node.witnessed || node.health !== 'running') return false;
  return replicaCheck.at < node.since || (!replicaCheck.isSettled && now - node.since < CONFIRM_MS);
}

/** The replica check follows a node's return within this time, unless slow scans make it pause. */
const CHECK_MS = 60_000;

const isCheckOverdue = ({ since }: NodeStatus, { replicaCheck, now }: Observations): boolean =>
  (replicaCheck?.at ?? 0) < since && now - since > CHECK_MS;

/** The files of a change's controllers and agents do not fit the recorded layout, so their checks mean nothing. */
function withoutStartChecks({ nodes }: ClusterState, all: Observations): Observations {
  const launched = new Set(nodes.filter(isLaunched).map(({ alias }) => alias));
  const readiness = new Map(all.readiness);
  for (const [alias, { problem: _problem, lacksData: _lacksData, ...rest }] of all.readiness)
    if (launched.has(alias)) readiness.set(alias, rest);
  return { ...all, readiness };
}

/** Adds the nodes that the run has just brought back, which the poller may not have seen yet. */
function withGrace({ activeRun }: ClusterState, { busy }: Observations): ClusterState['activeRun'] {
  if (!activeRun || activeRun.background) return activeRun;
  return { ...activeRun, away: [...new Set([...(activeRun.away ?? []), ...busy])] };
}

/** By then, a round of probes has been left out. */
const UNPROBED_MS = 30_000;

const isUnprobed = ({ activeRun }: ClusterState, { tablesSkippedAt, now }: Observations): boolean =>
  activeRun?.background === false &&
  tablesSkippedAt !== undefined &&
  Math.abs(now - tablesSkippedAt) > UNPROBED_MS;

export function withObservations(recorded: ClusterState, observations: Observations): ClusterState {
  const given = withCredibleTimes(observations);
  const activeRun = withGrace(recorded, given);
  // An active run holds all the nodes of its operation, but has stopped only some.
  const isOwn = (alias: string): boolean =>
    activeRun?.background !== false || Boolean(activeRun.away?.includes(alias));
  const held = new Set(recorded.unfinished.flatMap(({ holds, run }) => (run ? holds : holds.filter(isOwn))));
  const hasSwitched = recorded.unfinished.some(({ kind }) => kind === 'node-change' || kind === 'rehearsal');
  const all = hasSwitched ? withoutStartChecks(recorded, given) : given;
  const lacksDataNode = all.status.nodes.some(
    ({ role, health }) => role === 'datanode' && health !== 'running',
  );
  const byHost = groupBy(all.status.nodes, ({ host }) => host);
  const hosts = new Map(
    recorded.hosts.map((host) => [host.address, observedHost(host, byHost.get(host.address) ?? [], all)]),
  );
  const seen = recorded.nodes.map((node) => {
    const status = byHost.get(node.host)?.find(({ alias }) => alias === node.alias);
    const host = hosts.get(node.host);
    if (!status || !host || status.superseded) return node;
    const isHeld = held.has(node.alias) || host.maintenance === 'entering' || host.maintenance === 'down';
    const isSwitching = hasSwitched && isLaunched(node);
    const observed = observedNode({ recorded: node, status, host, isHeld, isSwitching, activeRun }, all);
    if (node.role !== 'datanode') return observed;
    if (isRebuilding(recorded, node.host)) return { ...observed, catchingUp: true, mayBeEmpty: true };
    if (observed.lacksChunks && lacksDataNode) return { ...observed, mayBeEmpty: true };
    if (!isCatchingUp(status, all)) return observed;
    // The writes that it has missed may be only on the node that is away.
    const checkedAt = Math.max(all.replicaCheck?.at ?? 0, all.recoveredAt ?? 0);
    const isUnchecked = checkedAt < status.since && all.now - status.since < CONFIRM_MS;
    return {
      ...observed,
      catchingUp: true,
      ...(lacksDataNode && isUnchecked && { mayBeEmpty: true }),
      ...(!activeRun && !observed.lacksChunks && isCheckOverdue(status, all) && { isCheckOverdue: true }),
    };
  });
  const nodes = all.restartsWorkers ? withRestartedWorkers(seen, recorded.unfinished) : seen;
  const unlistedHosts = unlistedHostsOf(recorded, all);
  const state: ClusterState = {
    ...recorded,
    at: all.now,
    hosts: [...hosts.values()],
    nodes,
    leader: leaderAmong(nodes, all.status),
    replicas: all.replicas,
    hasBadReplicas: all.hasBadReplicas,
    coldShort: all.coldShort,
    failing: failingOf(all),
    ...(activeRun && { activeRun }),
    ...((isUnprobed(recorded, all) || unlessRepaired(all.tables, all)?.isUnread) && { isUnprobed: true }),
    ...(all.areReplicasUntold && { areReplicasUntold: true }),
    ...(unlistedHosts.length > 0 && { unlistedHosts }),
  };
  const isRepaired = activeRun?.background !== false && all.lastRun?.succeeded === true;
  return { ...state, memory: remember(all.memory, state, { ...all, isRepaired }) };
}

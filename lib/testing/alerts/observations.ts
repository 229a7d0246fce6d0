import type { Scene } from '@/lib/alerts/checks/check';
import { observe } from '@/lib/alerts/checks/judge';
import { type AlertKind, standardRule } from '@/lib/alerts/checks/list';
import type { Facts } from '@/lib/alerts/observe/types';
import { holdsData } from '@/lib/core/topology/roles';
import { liveState } from '@/lib/monitoring/status/live-state';
import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import type { ClusterState } from '@/lib/state/types';
import { nodeStatus, statusWith } from './scene';

export const now = new Date(2030, 0, 15, 12).getTime();

export const node: typeof nodeStatus = (alias, more) => nodeStatus(alias, { since: now, ...more });

export const status = (nodes: NodeStatus[], more: Partial<ClusterStatus> = {}): ClusterStatus => ({
  ...statusWith('c', {}, now),
  nodes,
  ...more,
});

/** Returns the state that a status alone gives, in a cluster without chunks. */
export function stateOf(live: ClusterStatus, stopped: ReadonlySet<string> = new Set()): ClusterState {
  const { nodes, leader } = liveState(live);
  const hosts = [...new Set(nodes.map(({ host }) => host))].map((address) =>
    live.nodes.every(({ host, health }) => host !== address || health === 'unreachable')
      ? ({ id: address, address, access: 'unreachable', seenByPeers: 'no' } as const)
      : ({ id: address, address, access: 'reachable', seenByPeers: 'yes' } as const),
  );
  return {
    clusterId: live.clusterId,
    name: 'demo',
    at: live.at,
    containerized: false,
    hosts,
    nodes: nodes.map((each) => (stopped.has(each.alias) ? { ...each, condition: 'stopped' } : each)),
    leader,
    placements: [{ copies: 1, groups: nodes.filter(holdsData).map((each) => [each]) }],
    replicas: [],
    replicasApart: false,
    unfinished: [],
  };
}

export const none = new Set<string>();
export const scene = (
  status: ClusterStatus,
  more: Partial<Scene> = {},
  facts: Partial<Facts> = {},
): Scene => ({
  status,
  state: stateOf(status, more.stopped),
  busy: none,
  stopped: none,
  now,
  facts: { hostMemory: {}, clocks: {}, backups: { on: false }, ...facts },
  ...more,
});

/** Returns what an alert kind reports, as `subject state` strings. */
export function reports(kind: AlertKind, inspect: Scene, threshold = standardRule(kind).threshold): string[] {
  return observe(inspect, [{ ...standardRule(kind), threshold }]).map(
    ({ subject, state }) => `${subject} ${state}`,
  );
}

import type { ClusterStatus, NodeHealth, NodeStatus } from '@/lib/monitoring/status/types';

/** Returns a running data node, with overrides from `more`. */
export const nodeStatus = (alias: string, more: Partial<NodeStatus> = {}): NodeStatus => ({
  alias,
  role: 'datanode',
  host: '10.0.0.80',
  port: 8902,
  health: 'running',
  since: 0,
  isLeader: null,
  agent: '',
  zone: '',
  computeGroup: '',
  publicNames: [],
  figures: {},
  ...more,
});

/** Returns a status whose nodes have had these states since `at`. */
export function statusWith(clusterId: string, health: Record<string, NodeHealth>, at: number): ClusterStatus {
  const nodes = Object.entries(health).map(([alias, state]) =>
    nodeStatus(alias, { health: state, since: at }),
  );
  return {
    clusterId,
    seq: 1,
    at,
    intervalMs: 1000,
    source: 'leader',
    leader: null,
    nodes,
    problems: [],
  };
}

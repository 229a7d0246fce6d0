import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';

/** As in a licence: zero or less means no limit. */
export interface Limits {
  maxNodes: number;
  maxCoresPerNode: number;
  maxMemoryPerNodeGb: number;
}

const atMost = (wanted: number, limit: number): number => (limit > 0 ? Math.min(wanted, limit) : wanted);

/** Deck's own advice would give every host the whole machine's memory. */
function sizes(
  limits: Limits,
  memoryGb: number,
): Record<'maxMemSize' | 'workerNum' | `${'OLAP' | 'TSDB'}CacheEngineSize`, string> {
  return {
    maxMemSize: String(atMost(memoryGb >= 15 ? 4 : 2, limits.maxMemoryPerNodeGb)),
    workerNum: String(atMost(2, limits.maxCoresPerNode)),
    OLAPCacheEngineSize: '1',
    TSDBCacheEngineSize: '1',
  };
}

export function standaloneLayout(address: string, limits: Limits, memoryGb: number): ClusterSpec {
  return standaloneSpec({ name: 'P1', address }, undefined, sizes(limits, memoryGb));
}

/** Returns the clusters that the licence allows and that leave 1 GB for each process, largest first. */
export function clusterLayouts(addresses: string[], limits: Limits, memoryGb: number): ClusterSpec[] {
  const hosts = addresses.map((address, at) => ({ name: `P${at + 1}`, address }));
  const own = sizes(limits, memoryGb);
  const { workerNum } = own;
  return [
    defaultHaSpec(hosts),
    defaultHaSpec(hosts, { computeNodesPerHost: 0 }),
    ...[3, 2, 1].map((count) => defaultHaSpec(hosts.slice(0, count), { ha: false, computeNodesPerHost: 0 })),
  ]
    .filter(({ nodes }) => {
      const counted = nodes.filter(({ role }) => role !== 'agent').length;
      return atMost(counted, limits.maxNodes) === counted && nodes.length <= memoryGb;
    })
    .map((spec) => ({
      ...spec,
      controllerSettings: { ...spec.controllerSettings, workerNum, maxMemSize: '2' },
      agentSettings: { ...spec.agentSettings, workerNum, maxMemSize: '2' },
      nodeSettings: [
        ...spec.nodeSettings.filter(({ name }) => !(name in own)),
        ...Object.entries(own).map(([name, value]) => ({ name, value })),
      ],
    }));
}

export const describeLayout = ({ ha, hosts, nodes }: ClusterSpec): string =>
  `${nodes.map(({ alias }) => alias).join(', ')} on ${hosts.length} ${hosts.length > 1 ? 'hosts' : 'host'}${ha ? ', with high availability' : ''}`;

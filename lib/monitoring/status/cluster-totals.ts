import type { DdbRole, NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { NodeStatus } from './types';

/** The alias under which the cluster's totals are stored. */
export const WHOLE = '';

const sum = (values: number[]) => values.reduce((all, value) => all + value, 0);
const mean = (values: number[]) => sum(values) / values.length;
const ways: Partial<Record<NodeMetric, (values: number[]) => number>> = {
  cpuUsage: mean,
  memoryUsed: sum,
  runningJobs: sum,
  queuedJobs: sum,
  diskFreeSpaceRatio: (values) => Math.min(...values),
};
const working: DdbRole[] = ['datanode', 'computenode', 'single'];

/** Returns the cluster's totals, from its data and compute nodes. Unreported metrics are absent. */
export function clusterTotals(nodes: NodeStatus[]): Pick<NodeStatus, 'alias' | 'figures'> {
  const figures: NodeStatus['figures'] = {};
  const workers = nodes.filter(({ role }) => working.includes(role));
  for (const [metric, way] of Object.entries(ways) as [NodeMetric, (values: number[]) => number][]) {
    const values: number[] = [];
    for (const { figures: own } of workers) {
      // Nodes without volumes report 0 of 0 bytes free.
      const hasNone = metric === 'diskFreeSpaceRatio' && !Number(own.diskCapacity);
      const figure = hasNone ? null : own[metric];
      if (figure !== null && figure !== undefined) values.push(Number(figure));
    }
    if (values.length > 0) figures[metric] = way(values);
  }
  return { alias: WHOLE, figures };
}

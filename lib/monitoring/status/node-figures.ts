import { dequal } from 'dequal/lite';
import { emptyObject, metricNames, type NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { ClusterNode } from '@/lib/protocols/dolphindb/perf';
import type { NodeHealth, NodeStatus } from './types';

type Figures = NodeStatus['figures'];

const withoutProcess = new Set<NodeHealth>(['stopped', 'unreachable', 'unknown']);
const ALL = emptyObject<Figures>(metricNames);

/** Returns a node's metrics, or `old` itself if they have not changed. */
export function figuresOf(row: ClusterNode | undefined, old: Figures, health: NodeHealth): Figures {
  const source: Figures = withoutProcess.has(health) ? {} : row && row.state !== 0 ? row : old;
  const figures = { ...ALL };
  let missing: NodeMetric[] | undefined;
  for (const name of metricNames) {
    const value = source[name];
    if (value !== undefined) figures[name] = value;
    else if (row?.[name] === undefined && old[name] === undefined) missing = [...(missing ?? []), name];
  }
  // Older servers lack some columns.
  for (const name of missing ?? []) delete figures[name];
  return dequal(figures, old) ? old : figures;
}

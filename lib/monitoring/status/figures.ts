import type { NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { Figure, NodeStatus } from './types';

const agentFigures: NodeMetric[] = ['maxConnections', 'maxMemSize', 'workerNum'];
const diskFigures: NodeMetric[] = [
  'diskCapacity',
  'diskFreeSpace',
  'diskFreeSpaceRatio',
  'diskWriteRate',
  'diskReadRate',
  'lastMinuteWriteVolume',
  'lastMinuteReadVolume',
];

/** Returns a node's metric unless it is meaningless: an offline node reports zeros, an agent reports only its limits, and nodes without volumes report a disk of 0 bytes. */
export function figureOf(node: NodeStatus, metric: NodeMetric): Figure | undefined {
  if (node.health === 'stopped' || node.health === 'unreachable') return undefined;
  if (node.role === 'agent' && !agentFigures.includes(metric)) return undefined;
  if (diskFigures.includes(metric) && !Number(node.figures.diskCapacity ?? 0)) return undefined;
  return node.figures[metric];
}

import { bytes } from '@/lib/core/format/figures';
import type { Text } from '@/lib/core/text';
import type { HostMemory } from '@/lib/monitoring/probes/sightings';
import type { NodeMetric, NodeStatus } from '@/lib/monitoring/status/types';
import { figureOf } from './columns';

export interface Usage {
  /** From 0 to 1. */
  share: number;
  words: Text;
}

const GIGABYTE = 1024 ** 3;

const size = (amount: number): string => String(bytes(Math.round(amount))?.short ?? '—');

function known(node: NodeStatus, metric: NodeMetric): number | undefined {
  const figure = figureOf(node, metric);
  return figure === null || figure === undefined ? undefined : Number(figure);
}

/** Returns the bytes that a node may use. Undefined if it has no limit, or reports none. */
export const memoryLimitOf = (node: NodeStatus): number | undefined =>
  (known(node, 'maxMemSize') ?? 0) * GIGABYTE || undefined;

export function memoryUsage({ totalBytes, availableBytes }: HostMemory): Usage {
  const used = totalBytes - availableBytes;
  return {
    share: used / totalBytes,
    words: { en: `${size(used)} of ${size(totalBytes)}`, zh: `${size(used)} / ${size(totalBytes)}` },
  };
}

/** Returns the fullest of these nodes' disks. A sum would count a shared disk twice, and hide a full one. */
export function diskUsage(nodes: NodeStatus[]): (Usage & { alias: string }) | undefined {
  const disks = nodes.flatMap((node) => {
    const capacity = known(node, 'diskCapacity');
    const free = known(node, 'diskFreeSpace');
    if (!capacity || free === undefined) return [];
    const words = { en: `${size(free)} free`, zh: `剩余 ${size(free)}` };
    return { alias: node.alias, share: 1 - free / capacity, words };
  });
  return disks.sort((a, b) => b.share - a.share)[0];
}

export function usageTone({ share }: Pick<Usage, 'share'>): 'running' | 'attention' | 'failed' {
  if (share >= 0.95) return 'failed';
  return share >= 0.85 ? 'attention' : 'running';
}

import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { changedSpec, type NewNode, type NodeChange } from './change-nodes';
import { HOST_SHARE, LEAST_NODE_GB, LEAST_WORKER_GB, roundedGb, usedGb } from './memory';
import { isWorker, nodesOn } from './nodes';
import { effectiveSetting } from './settings';
import type { ClusterSpec } from './spec';

/** What limits the memory of new nodes. */
export interface MemoryLimits {
  /** Installed memory in GB, by the address of each measured host. */
  hosts: Record<string, number>;
  /** What other clusters may use there, in GB. */
  claimed?: Record<string, number>;
  licenceGb?: number | undefined;
}

/** A node in a dialog. `memory` is what the user typed for it. */
export type SizedNode = NewNode & { memory?: string };

/** The maxMemSize of a new node. */
export interface NodeMemory {
  value: string;
  problem?: Text | undefined;
}

export interface Sizing {
  /** The pending change with the new nodes and their lines of cluster.cfg. */
  nodeChange: NodeChange;
  /** In the order of the nodes. */
  memory: NodeMemory[];
  /** The measured hosts of the new nodes, with the sum of their nodes' limits. */
  hosts: { address: string; gb: number; ram: number; isTight: boolean }[];
}

/** A host that has no room within the usual share still keeps this much from its operating system. */
const TIGHT_SHARE = 0.95;

/** Settings that must fit into maxMemSize: the part of it that each may take, and whether in whole gigabytes. */
const PARTS: [name: string, share: number, isWhole?: true][] = [
  ['OLAPCacheEngineSize', 1 / 4, true],
  ['TSDBCacheEngineSize', 1 / 4, true],
  ['PKEYCacheEngineSize', 1 / 4, true],
  ['computeNodeMemCacheSize', 1 / 4, true],
  ['warningMemSize', 3 / 4],
  ['memLimitOfQueryResult', 1 / 2],
  ['memLimitOfTaskGroupResult', 1 / 5],
  ['reservedMemSize', 1 / 10],
  ['emergencyMemSize', 1 / 4],
];

const tenths = (gb: number): number => Math.round(gb * 10) / 10;

const numberIn = (spec: ClusterSpec, { alias }: NewNode, name = 'maxMemSize'): number =>
  Number(effectiveSetting(spec, alias, name)) || 0;

function proposal(spec: ClusterSpec, node: NewNode, free: (share: number) => number, most: number): number {
  const inherited = numberIn(spec, node) || Number.POSITIVE_INFINITY;
  const usual = free(HOST_SHARE);
  const room = Math.min(usual >= Math.min(inherited, LEAST_WORKER_GB) ? usual : free(TIGHT_SHARE), most);
  return inherited <= room ? inherited : Math.min(inherited, Math.max(LEAST_WORKER_GB, roundedGb(room)));
}

/** Returns the lines that give a node this limit. A smaller node also needs smaller caches and reserves. */
function linesFor(spec: ClusterSpec, node: NewNode, gb: number): NonNullable<NodeChange['settings']> {
  const inherited = numberIn(spec, node);
  if (gb === inherited || !(gb > 0)) return [];
  const parts = PARTS.flatMap(([name, share, isWhole]): [string, number][] => {
    const most = isWhole ? Math.max(1, Math.floor(gb * share)) : roundedGb(gb * share);
    const applies = !name.endsWith('CacheEngineSize') || node.role === 'datanode';
    return applies && (inherited === 0 || gb < inherited) && numberIn(spec, node, name) > most
      ? [[name, most]]
      : [];
  });
  return [['maxMemSize', gb] as const, ...parts].map(([name, value]) => ({
    qualifier: node.alias,
    name,
    value: String(value),
  }));
}

function valueProblem(spec: ClusterSpec, node: NewNode, value: string, licenceGb: number): Text | undefined {
  const gb = Number(value);
  if (value === '' ? numberIn(spec, node) === 0 : gb > 0 && value === String(numberIn(spec, node)))
    return undefined;
  const hasCache = node.role === 'datanode' || numberIn(spec, node, 'computeNodeMemCacheSize') > 0;
  const least = hasCache ? LEAST_WORKER_GB : LEAST_NODE_GB;
  if (!/^\d{1,6}(\.\d{1,3})?$/.test(value) || gb < least)
    return {
      en: `Enter at least ${least} GB, as a number such as 8.`,
      zh: `请输入不小于 ${least} 的数字（GB），例如 8。`,
    };
  return gb > licenceGb
    ? { en: `The licence allows ${licenceGb} GB per node.`, zh: `授权许可允许每节点 ${licenceGb} GB。` }
    : undefined;
}

const overflow = (address: string, left: number): Text =>
  left >= LEAST_WORKER_GB
    ? {
        en: `${address} has only ${roundedGb(left)} GB left for new nodes.`,
        zh: `${address} 只剩 ${roundedGb(left)} GB 可分配给新节点。`,
      }
    : {
        en: `${address} has no memory left. Choose another host, or first lower maxMemSize of its nodes.`,
        zh: `${address} 已没有可分配的内存。请选择其他主机，或先调低其现有节点的 maxMemSize。`,
      };

/** Adds nodes to a pending change. Each data or compute node gets the memory typed for it, or a size that fits its host. */
export function withSizedNodes(
  before: ClusterSpec,
  pending: NodeChange,
  nodes: SizedNode[],
  limits: MemoryLimits,
): Sizing {
  const added = { ...pending, add: [...pending.add, ...nodes.map(({ memory: _typed, ...node }) => node)] };
  const spec = changedSpec(before, added);
  const licenceGb = Math.max(0, limits.licenceGb ?? 0) || Number.POSITIVE_INFINITY;
  const memory = new Map<SizedNode, NodeMemory>();
  const hosts: Sizing['hosts'] = [];
  for (const [address, workers] of groupBy(nodes.filter(isWorker), ({ host }) => host)) {
    const ram = limits.hosts[address];
    const others = nodesOn(spec, address).filter(({ alias }) => !workers.some((n) => n.alias === alias));
    const claimed = limits.claimed?.[address] ?? 0;
    const taken = others.reduce((sum, node) => sum + numberIn(spec, node), claimed);
    const typed = workers.reduce((sum, node) => sum + (Number(node.memory) || 0), 0);
    const open = workers.filter((node) => node.memory === undefined).length;
    const sizes = workers.map((node) => {
      const free = (share: number): number => ((ram ?? 0) * share - taken - typed) / open;
      const gb = ram === undefined ? numberIn(spec, node) : proposal(spec, node, free, licenceGb);
      return { node, value: node.memory ?? String(gb || '') };
    });
    const asked = sizes.reduce((sum, { value }) => sum + (Number(value) || 0), 0);
    const left = others.reduce((gb, node) => gb - usedGb(node, numberIn(spec, node)), ram ?? Number.NaN);
    // One message for the host, at its largest node.
    const [largest] = sizes.toSorted((a, b) => Number(b.value) - Number(a.value));
    for (const size of sizes) {
      const full = size === largest && asked > left ? overflow(address, left) : undefined;
      const problem = valueProblem(spec, size.node, size.value, licenceGb) ?? full;
      memory.set(size.node, { value: size.value, problem });
    }
    if (ram === undefined) continue;
    const isTight = tenths(ram - left + claimed + asked) > tenths(ram * HOST_SHARE);
    hosts.push({ address, gb: tenths(taken + asked), ram: tenths(ram), isTight });
  }
  const lines = [...memory].flatMap(([node, { value }]) => linesFor(spec, node, Number(value)));
  return {
    nodeChange: lines.length > 0 ? { ...added, settings: [...(pending.settings ?? []), ...lines] } : added,
    memory: nodes.map((node) => memory.get(node) ?? { value: String(numberIn(spec, node) || '') }),
    hosts,
  };
}

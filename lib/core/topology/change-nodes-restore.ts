import type { ConfigDocument } from '@/lib/core/config/document';
import { entriesIn } from '@/lib/core/config/edit';
import { entryChanges } from '@/lib/core/config/merge';
import { parseNodes } from '@/lib/core/config/nodes-file';
import { AppError } from '@/lib/core/errors/errors';
import { isWorker } from '@/lib/core/topology/nodes';
import type { NewNode, NodeChange } from './change-nodes';
import { nextHostName } from './change-nodes-defaults';
import { changedDocuments, nodeLine } from './change-nodes-files';
import { rowNode } from './parse';
import type { ClusterSpec, HostSpec, NodeSetting } from './spec';

/** The change that restores an earlier revision's nodes, and the parts of that revision that it does not restore. */
export interface NodesRestore {
  nodeChange: NodeChange;
  /** Settings that will still differ from the revision, by config file. */
  left: { key: string; names: string[] }[];
}

interface Sides {
  /** The revision's config files. */
  earlier: readonly ConfigDocument[];
  present: readonly ConfigDocument[];
  /** The cluster's nodes now. */
  spec: ClusterSpec;
  /** Addresses of hosts that could join. */
  inventory: readonly string[];
}

const PUBLIC_NAME = 'publicName';
const textOf = (documents: readonly ConfigDocument[], key: string) =>
  documents.find((document) => document.key === key)?.text;

/** Returns whether two node lists differ, ignoring order and comments. */
export function otherNodes(earlier: string, present: string): boolean {
  return entryChanges('cluster.nodes', earlier, present).some(({ name }) => name !== 'localSite');
}

/** Without a Raft group the list need not name the controller (V-TOP-16). */
function nodesThen(text: string, spec: ClusterSpec): NewNode[] {
  const rows = parseNodes(text).rows.flatMap((row) => rowNode(row) ?? []);
  const controllers = spec.nodes.filter(({ role }) => role === 'controller');
  return spec.ha || rows.some(({ role }) => role === 'controller') ? rows : [...controllers, ...rows];
}

/** Returns the revision's cluster.cfg lines that name one of these data and compute nodes. */
function ownLines(text: string, nodes: NewNode[]): (NodeSetting & { qualifier: string })[] {
  const workers = nodes.filter(isWorker);
  const aliases = new Set(workers.map(({ alias }) => alias));
  return entriesIn('cluster.cfg', text).flatMap(({ key, value }) => {
    const dot = key.indexOf('.');
    const qualifier = key.slice(0, dot);
    const name = key.slice(dot + 1);
    return dot > 0 && aliases.has(qualifier) ? [{ qualifier, name, value }] : [];
  });
}

function joining(spec: ClusterSpec, add: NewNode[], lines: ReturnType<typeof ownLines>): HostSpec[] {
  const known = new Set(spec.hosts.map(({ address }) => address));
  const addresses = [...new Set(add.map(({ host }) => host))].filter((address) => !known.has(address));
  const hosts: HostSpec[] = [];
  for (const address of addresses) {
    const own = add.filter(({ host }) => host === address).map(({ alias }) => alias);
    const named = lines.find(({ qualifier, name }) => name === PUBLIC_NAME && own.includes(qualifier));
    const name = nextHostName({ hosts: [...spec.hosts, ...hosts] });
    hosts.push({ name, address, ...(named && { publicName: named.value }) });
  }
  return hosts;
}

function leftOf({ earlier, present, spec }: Sides, nodeChange: NodeChange): NodesRestore['left'] {
  const after = changedDocuments([...present], spec, nodeChange);
  return earlier.flatMap(({ key, kind, text }) => {
    const now = textOf(after, key);
    if (kind === 'cluster.nodes' || now === undefined) return [];
    const names = entryChanges(kind, text, now).map(({ name }) => name);
    return names.length > 0 ? [{ key, names }] : [];
  });
}

/**
 * Returns the node change that restores an earlier revision's nodes and their own cluster.cfg lines. Everything
 * else stays as it is and is listed in `left`. Throws:
 * - CONFIG-OTHER-NODES if Deck's nodes already match the revision and only the leader's list differs.
 * - SETUP-BACK-MOVED if a node has moved since.
 * - SETUP-BACK-HOST if a host is no longer in the inventory.
 */
export function planNodesRestore(sides: Sides): NodesRestore {
  const { earlier, spec, inventory } = sides;
  const then = nodesThen(textOf(earlier, 'cluster.nodes') ?? '', spec);
  const now = new Map(spec.nodes.map((node) => [node.alias, node]));
  const moved = then.filter((node) => {
    const present = now.get(node.alias);
    return present !== undefined && nodeLine(present) !== nodeLine(node);
  });
  if (moved.length > 0) throw movedError(moved, spec);
  const add = then.filter(({ alias }) => !now.has(alias));
  const kept = new Set(then.map(({ alias }) => alias));
  const remove = spec.nodes.map(({ alias }) => alias).filter((alias) => !kept.has(alias));
  if (add.length + remove.length === 0) throw foreignError();
  const lines = ownLines(textOf(earlier, 'cluster.cfg') ?? '', add);
  const hosts = joining(spec, add, lines);
  const gone = hosts.map(({ address }) => address).filter((address) => !inventory.includes(address));
  if (gone.length > 0) throw hostError(gone, add);
  const settings = lines.filter(({ name }) => name !== PUBLIC_NAME);
  const nodeChange: NodeChange = { hosts, add, remove, ...(settings.length > 0 && { settings }) };
  return { nodeChange, left: leftOf(sides, nodeChange) };
}

function movedError(moved: NewNode[], spec: ClusterSpec): AppError {
  const aliases = moved.map(({ alias }) => alias);
  const rows = moved.flatMap((node) => {
    const present = spec.nodes.find(({ alias }) => alias === node.alias);
    return present ? [`then: ${nodeLine(node)}`, `now:  ${nodeLine(present)}`] : [];
  });
  return new AppError('SETUP-BACK-MOVED', {
    en: `Deck cannot revert to this revision in one step. The revision has a different address, role or group for ${aliases.join(', ')}, and Deck cannot remove a node and add it back in the same change.`,
    zh: `无法一步恢复到该修订：该修订中 ${aliases.join('、')} 的地址、类型或所属组与现在不同，而 Deck 不能在同一次变更中移除节点后再将其加回。`,
    seen: rows.join('\n'),
    remedy: {
      en: 'Revert in two steps. First, on the “Maintenance → Scaling” page, remove each node whose address, role or group the revert would change. Then retry the revert, which adds those nodes back.',
      zh: '请分两步操作：先在“运维 → 扩缩容”页移除地址、类型或所属组与该修订不同的节点，再恢复到该修订，Deck 会重新添加这些节点。',
      targets: ['page scaling'],
    },
  });
}

function foreignError(): AppError {
  return new AppError('CONFIG-OTHER-NODES', {
    en: 'Deck cannot revert to this configuration revision, because the running cluster’s node list differs from the node list stored in Deck.',
    zh: '运行中集群的节点列表与 Deck 的记录不一致，因此无法恢复到该修订。',
    remedy: {
      en: 'Open Config → Drift and resolve the differences in the node list. Then retry the revert.',
      zh: '请先在“配置”→“配置漂移”页处理节点列表的差异，再恢复到该修订。',
      targets: ['page drift'],
    },
  });
}

function hostError(gone: string[], add: NewNode[]): AppError {
  const nodes = add.filter(({ host }) => gone.includes(host)).map(({ alias }) => alias);
  return new AppError('SETUP-BACK-HOST', {
    en: `These hosts have been removed from the Hosts page: ${gone.join(', ')}. The configuration revision that you chose has nodes on them: ${nodes.join(', ')}.`,
    zh: `该修订中 ${nodes.join('、')} 所在的主机 ${gone.join('、')} 已不在主机列表中。`,
    remedy: {
      en: 'On the Hosts page, add these hosts again and check each one. Then try again to revert to the configuration revision that you chose.',
      zh: '请先在“主机”页重新添加并检查这些主机，再恢复到该修订。',
      targets: ['page hosts'],
    },
  });
}

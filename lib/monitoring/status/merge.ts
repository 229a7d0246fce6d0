import { dequal } from 'dequal/lite';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Text } from '@/lib/core/text';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { Links } from '@/lib/monitoring/probes/sightings';
import type { Site } from '@/lib/protocols/dolphindb/errors';
import type { ClusterNode } from '@/lib/protocols/dolphindb/perf';
import { isServing } from '@/lib/state/condition';
import type { CallSeen, NodeObservations, PortSeen, ProcessSeen } from '@/lib/state/node/observations';
import { decide, MEANING } from './decide';
import { reachOf, type Tested, testedBy } from './links';
import { liveNode } from './live-state';
import { figuresOf } from './node-figures';
import type { ClusterStatus, NodeStatus } from './types';
import { unlistedNodes, untoldProblem } from './unlisted';

/** The current observations of a cluster. Expired ones are absent. */
export interface Observed {
  clusterId: string;
  now: number;
  intervalMs: number;
  ha: boolean;
  nodes: NodeSpec[];
  restartFor: ReadonlyMap<string, number>;
  /** The latest table from a controller. */
  table?: {
    at: number;
    from: 'leader' | 'controller';
    rows: ClusterNode[];
    leader: Site | null;
    hiddenLeader?: string;
  };
  /** Why there is no table, or an empty one, although the controllers respond. */
  untold?: CannotTell | undefined;
  links?: Links;
  /** The addresses, as `host:port`, at which an unfinished change may have started new nodes. */
  joining?: string[];
  ports: ReadonlyMap<string, PortSeen>;
  calls: ReadonlyMap<string, CallSeen>;
  processes: ReadonlyMap<string, ProcessSeen>;
  /** The aliases of the nodes that have replied late recently. */
  slow?: ReadonlySet<string>;
  /** When ports were last probed, if ever. */
  probedAt?: number;
  version?: string;
  licenceExpires?: string;
  problems: Text[];
}

type Row = ClusterNode | undefined;
type Node = Pick<NodeSpec, 'alias' | 'host' | 'port'> & { spec?: NodeSpec; row: Row };

/** Returns the nodes of the inventory in its order, then those that only the cluster knows. */
export function allNodes(nodes: NodeSpec[], rows: ClusterNode[]): Node[] {
  const byAlias = new Map(rows.map((row) => [row.alias, row]));
  const known = nodes.map((spec): Node => {
    const row = byAlias.get(spec.alias);
    byAlias.delete(spec.alias);
    return { alias: spec.alias, host: spec.host, port: spec.port, spec, row };
  });
  const foreign = [...byAlias.values()].map((row): Node => {
    return { alias: row.alias, host: row.host, port: row.port, row };
  });
  return [...known, ...foreign];
}

function leaderMark(node: Node, { table, ha }: Observed): boolean | null {
  if (!ha || (node.row ?? node.spec)?.role !== 'controller' || !table?.leader) return null;
  return isAt(node, table.leader);
}

function isAt(node: { alias: string; host: string; port: number }, site: Site): boolean {
  return node.alias === site.alias || (node.host === site.host && node.port === site.port);
}

interface Surroundings {
  /** The hosts that respond to Deck. */
  answering: Set<string>;
  /** The hosts of the nodes that the leader lists as online. */
  listed?: Set<string>;
  tested?: Tested;
  /** The roles of the nodes that only the leader knows. */
  strangers: Set<string | undefined>;
}

function surroundingsOf(nodes: Node[], all: Observed): Surroundings {
  const { table, links, ports } = all;
  const online = nodes.filter(({ row }) => row?.state === 1);
  return {
    answering: answeringHosts(nodes, all),
    listed: table?.from === 'leader' ? new Set(online.map(({ host }) => host)) : undefined,
    strangers: new Set(
      table?.from === 'leader' ? online.filter(({ spec }) => !spec).map(({ row }) => row?.role) : [],
    ),
    // The bad link may be that of a leader whom Deck does not reach either, so such a leader is no yardstick.
    tested: links && testedBy(nodes, ports, links, table?.leader?.alias),
  };
}

/** Avoids spreads, because it runs for every node in every poll. */
function nodeStatus(node: Node, all: Observed, around: Surroundings, before?: NodeStatus): NodeStatus {
  const { alias, row, spec } = node;
  const port = all.ports.get(alias);
  const seen: NodeObservations = {
    now: all.now,
    row: row &&
      all.table && {
        state: row.state,
        from: isStandaloneNode(spec) ? 'self' : all.table.from,
        at: all.table.at,
      },
    port,
    call: all.calls.get(alias),
    process: all.processes.get(alias),
    hostAnswers: around.answering.has(node.host),
    peers: around.tested?.views.get(alias),
    isFollower: spec?.role === 'controller' && alias !== all.table?.hiddenLeader,
    before: before && MEANING[before.health],
    unlistedSince: row && around.listed?.has(node.host) === false ? before?.since : undefined,
  };
  // The process and the port are those of its successor.
  const isReplaced = seen.call?.result === 'other' && all.joining?.includes(`${node.host}:${node.port}`);
  if (isReplaced) seen.process = undefined;
  const { health, evidence, hidden, unconfirmed, suspended } = decide(seen);
  const lasts = before?.health === health;
  const status: NodeStatus = {
    alias,
    role: row && row.role !== 'unknown' ? row.role : (spec?.role ?? 'unknown'),
    host: node.host,
    port: node.port,
    health,
    since: lasts ? Math.min(before.since, all.now) : all.now,
    isLeader: leaderMark(node, all),
    agent: row && !isStandaloneNode(row) ? (row.agentSite.split(':')[2] ?? '') : (before?.agent ?? ''),
    zone: row?.zone || (spec?.zone ?? ''),
    computeGroup: row?.computeGroup || (spec?.computeGroup ?? ''),
    publicNames: row && row.publicNames.length > 0 ? row.publicNames : (before?.publicNames ?? []),
    figures: figuresOf(row, before?.figures ?? {}, health),
  };
  if (port?.throughSsh) status.throughSsh = true;
  const isListed = seen.row?.from === 'leader' && seen.row.state === 1;
  if (isListed && health !== 'running' && (before?.health === 'running' || before?.disputed))
    status.disputed = true;
  // If only Deck's own link has failed, the node has not been away.
  const hasChanged = before && before.health !== 'unknown' && !(isListed && hidden && before.disputed);
  if (lasts ? before.witnessed : hasChanged) status.witnessed = true;
  if (!row && around.strangers.has(spec?.role)) status.superseded = true;
  if (health === 'stopped' && seen.call?.result === 'other' && !isReplaced) status.displaced = true;
  if (suspended) status.suspended = true;
  if (hidden) status.hidden = true;
  if (unconfirmed) status.unconfirmed = true;
  if (health === 'stopped' && seen.peers?.cutOff) status.cutOff = true;
  if (health === 'running' && all.slow?.has(alias)) status.slow = true;
  if (evidence) status.evidence = evidence;
  if (hidden || (around.tested && isListed && health === 'running'))
    Object.assign(status, reachOf(status, port, around.tested));
  if (all.restartFor.has(alias)) status.restartFor = all.restartFor.get(alias);
  return status;
}

function present<K extends string, V>(key: K, value: V | undefined): { [P in K]?: V } {
  return value === undefined ? {} : ({ [key]: value } as { [P in K]?: V });
}

/** Returns the hosts that responded on a port (a refusal counts) or over SSH. */
function answeringHosts(nodes: Node[], { ports, processes }: Observed): Set<string> {
  const answers = ({ alias }: Node) =>
    processes.has(alias) || (ports.get(alias)?.result ?? 'silent') !== 'silent';
  return new Set(nodes.filter(answers).map(({ host }) => host));
}

/** Returns the table's rows without the data nodes that Deck has removed. The leader lists those as offline until the controllers restart. */
function presentRows({ nodes, restartFor, table }: Observed): ClusterNode[] {
  const rows = table?.rows ?? [];
  if (!nodes.some(({ role, alias }) => role === 'controller' && restartFor.has(alias))) return rows;
  const known = new Set(nodes.map(({ alias }) => alias));
  return rows.filter(({ alias, state }) => state !== 0 || known.has(alias));
}

const listed = (aliases: string[]) => aliases.slice(0, 5).join(', ') + (aliases.length > 5 ? ' …' : '');

/** Reports nodes that are only in the inventory or only in the cluster. */
function strangers(nodes: Node[], { table, nodes: known }: Observed): Text[] {
  if (table?.from !== 'leader') return [];
  const foreign = nodes.filter(({ spec }) => !spec).map(({ alias }) => alias);
  const unlisted = unlistedNodes(known, table.rows);
  const missing = nodes
    .filter(({ row, alias }) => !row && !unlisted.includes(alias))
    .map(({ alias }) => alias);
  const problems: Text[] = [];
  if (foreign.length > 0)
    problems.push({
      en: `The cluster has nodes that are not registered in Deck: ${listed(foreign)}.`,
      zh: `集群中存在 Deck 未登记的节点：${listed(foreign)}。`,
    });
  if (missing.length > 0)
    problems.push({
      en: `The leader controller does not list these nodes: ${listed(missing)}.`,
      zh: `leader 的节点列表中没有：${listed(missing)}。`,
    });
  return problems;
}

/** Reports the cluster's addresses at which foreign nodes respond. Deck reads nothing from them. */
function takenAddresses({ calls, nodes, joining }: Observed): Text[] {
  const isReplaced = (alias: string): boolean =>
    nodes.some((node) => node.alias === alias && joining?.includes(`${node.host}:${node.port}`));
  const whose = [...calls].flatMap(([alias, { result, who }]) =>
    result === 'other' && who && !isReplaced(alias) ? [who] : [],
  );
  const [first] = whose;
  if (!first) return [];
  const more = whose.length - 1;
  const others = {
    en: more > 0 ? ` The same problem affects ${more} more of this cluster’s addresses.` : '',
    zh: more > 0 ? `本集群另有 ${more} 个地址也被占用。` : '',
  };
  return [
    {
      en: `${first.en}${others.en} Deck does not query or change unidentified nodes that use this cluster’s ports. Before you start this cluster, stop the unidentified nodes or move this cluster’s nodes to other ports.`,
      zh: `${first.zh}${others.zh}对于无法确认属于本集群的节点，Deck 不会查询或修改。启动本集群之前，请先停止这些节点，或为本集群的节点更换端口。`,
    },
  ];
}

function leaderOf(nodes: NodeStatus[], table: Observed['table']): ClusterStatus['leader'] {
  if (!table?.leader) return null;
  const { host, port, alias } = table.leader;
  const found = nodes.find((node) => node.role !== 'agent' && isAt(node, { host, port, alias }));
  return { alias: found?.alias ?? alias ?? `${host}:${port}`, host: found?.host ?? host, port };
}

/** Followers also name a leader that has just died, so it must be known to run. */
function hiddenLeaderOf(nodes: NodeStatus[], { ha, table }: Observed): string | undefined {
  if (table?.leader) return undefined;
  return nodes.find(
    ({ alias, role, hidden }) => hidden && (ha ? alias === table?.hiddenLeader : role === 'controller'),
  )?.alias;
}

function quorumOf(nodes: NodeStatus[], ha: boolean): ClusterStatus['quorum'] {
  if (!ha) return undefined;
  const controllers = nodes.filter(({ role, superseded }) => role === 'controller' && !superseded);
  return {
    alive: controllers.filter((node) => isServing(liveNode(node))).length,
    total: controllers.length,
    ...present('unconfirmed', controllers.filter(({ unconfirmed }) => unconfirmed).length || undefined),
  };
}

/** Builds a cluster's status from observations. Unchanged parts keep their object identity and `seq`, so reference comparison finds changes. */
export function mergeStatus(all: Observed, before?: ClusterStatus): ClusterStatus {
  const nodes = allNodes(all.nodes, presentRows(all));
  const around = surroundingsOf(nodes, all);
  const old = new Map(before?.nodes.map((node) => [node.alias, node]));
  const merged = nodes.map((node) => {
    const was = old.get(node.alias);
    const is = nodeStatus(node, all, around, was);
    return was?.figures === is.figures && dequal(was, is) ? was : is;
  });
  const { table } = all;
  const leader = leaderOf(merged, table);
  const changedLeader = leader && before?.leader?.alias !== leader.alias;
  const leaderSince = changedLeader ? all.now : before?.leaderSince && Math.min(before.leaderSince, all.now);
  const quorum = quorumOf(merged, all.ha);
  const after: ClusterStatus = {
    clusterId: all.clusterId,
    seq: before?.seq ?? 0,
    at: table?.at ?? all.probedAt ?? all.now,
    intervalMs: all.intervalMs,
    source: table?.from ?? (all.probedAt === undefined ? 'none' : 'probes'),
    leader,
    ...present('hiddenLeader', hiddenLeaderOf(merged, all)),
    ...present('namedLeader', table?.hiddenLeader),
    ...(quorum ? { quorum } : {}),
    ...present('leaderSince', leaderSince),
    ...present('version', all.version),
    ...present('licenceExpires', all.licenceExpires),
    nodes: before && sameList(before.nodes, merged) ? before.nodes : merged,
    problems: [
      ...untoldProblem(all.untold),
      ...takenAddresses(all),
      ...strangers(nodes, all),
      ...all.problems,
    ],
  };
  if (before && dequal({ ...before, at: 0 }, { ...after, at: 0 })) return { ...before, at: after.at };
  return { ...after, seq: after.seq + 1 };
}

function sameList(a: NodeStatus[], b: NodeStatus[]): boolean {
  return a.length === b.length && a.every((node, at) => node === b[at]);
}

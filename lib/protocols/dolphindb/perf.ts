import {
  type DdbRole,
  emptyObject,
  type Figure,
  metricNames,
  type NodeMetric,
} from '@/lib/core/dolphindb/perf-columns';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { unreadableReply } from './cannot-tell';
import type { DdbSession } from './session';
import { sharedCall } from './shared-calls';
import { noteListing } from './signs-of-life';
import type { Cell } from './value';

export type { DdbRole, Figure, NodeMetric } from '@/lib/core/dolphindb/perf-columns';

const roles: DdbRole[] = ['datanode', 'agent', 'controller', 'single', 'computenode'];

/**
 * One row of `getClusterPerf(true)`; columns that the server's version does not have are absent. Units: memory, volumes and disk in bytes, rates in
 * bytes/s, maxMemSize in GB, cpuUsage in percent, diskFreeSpaceRatio 0–1, query times and latencies in ns.
 */
export type ClusterNode = Partial<Record<NodeMetric, Figure>> & {
  alias: string;
  role: DdbRole;
  host: string;
  port: number;
  /** `host:port:alias`. */
  site: string;
  /** 0 offline, 1 online, 2 undocumented (DolphinDB's console shows a pause icon). */
  state: number;
  online: boolean;
  /** `host:port:alias` of the agent that starts this node; empty for controllers. */
  agentSite: string;
  /** null when unknown, when the cluster is not HA, and for a controller that is down. */
  isLeader: boolean | null;
  zone: string;
  computeGroup: string;
  publicNames: string[];
};

/** Returns the role for a node type number, as used by both `getNodeType` and the `mode` column. */
function roleOf(mode: Cell | undefined): DdbRole {
  return roles[Number(mode ?? -1)] ?? 'unknown';
}

/**
 * Returns a metric value without losing LONG precision. Null for NULL, NaN and the smallest 64-bit numbers, which
 * mean "no data" in latencies.
 */
export function figureOf(cell: Cell | undefined): Figure {
  if (typeof cell === 'boolean') return Number(cell);
  if (typeof cell !== 'number' && typeof cell !== 'string') return null;
  const value = Number(cell);
  if (cell === '' || !Number.isFinite(value) || value <= -9e18) return null;
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? String(cell) : value;
}

function whole(cell: Cell | undefined): number | undefined {
  const figure = figureOf(cell);
  return figure === null ? undefined : Number(figure);
}

function text(cell: Cell | undefined): string {
  return typeof cell === 'string' ? cell : '';
}

function leaderMark(cell: Cell | undefined): boolean | null {
  return cell === null || cell === undefined ? null : Boolean(cell);
}

const OWN_FIELDS =
  'alias role host port site state online agentSite isLeader zone computeGroup publicNames'.split(' ');

/** Looks the columns up once and clones one template, because this runs for every node in every poll. */
function nodeReader(names: string[]): (row: Cell[]) => ClusterNode {
  const metrics = metricNames.filter((name) => names.includes(name));
  const positions = metrics.map((name) => names.indexOf(name));
  const at = Object.fromEntries(names.map((name, position) => [name, position]));
  const template = emptyObject<ClusterNode>([...metrics, ...OWN_FIELDS]);
  return (row) => {
    const cell = (name: string): Cell | undefined => row[at[name] ?? row.length];
    const node = { ...template };
    for (let column = 0; column < metrics.length; column++)
      node[metrics[column] as NodeMetric] = figureOf(row[positions[column] as number]);
    const site = text(cell('site'));
    node.host = text(cell('host')) || (site.split(':')[0] ?? '');
    node.port = whole(cell('port')) ?? Number(site.split(':')[1] ?? '');
    node.alias = text(cell('name')) || (site.split(':')[2] ?? '');
    node.site = site || `${node.host}:${node.port}:${node.alias}`;
    node.role = roleOf(cell('mode'));
    node.state = whole(cell('state')) ?? 0;
    node.online = node.state === 1;
    node.agentSite = text(cell('agentSite'));
    node.isLeader = leaderMark(cell('isLeader'));
    node.zone = text(cell('zone'));
    node.computeGroup = text(cell('computeGroup'));
    node.publicNames = text(cell('publicName'))
      .split(/[;,]/)
      .map((name) => name.trim())
      .filter(Boolean);
    return node;
  };
}

/** A standalone server often calls itself `localhost`, so its row gets the address at which it answered. */
function asReached(node: ClusterNode, { host, port }: DdbSession): ClusterNode {
  return { ...node, host, port, site: `${host}:${port}:${node.alias}`, agentSite: '', isLeader: null };
}

/** Heartbeats go to the leader, so only its table counts, and only for the other nodes. */
function noteHeartbeats(nodes: ClusterNode[], { host, port }: DdbSession): void {
  const controllers = nodes.filter(({ role }) => role === 'controller');
  const own = controllers.find((node) => node.host === host && node.port === port);
  if (!own || !(own.isLeader ?? controllers.length === 1)) return;
  for (const node of nodes) if (node !== own) noteListing(`${node.host}:${node.port}`, node.online);
}

/** Every data or compute node has an agent, so such a list leaves the agents out, whatever their state. */
export const omitsAgents = (rows: ClusterNode[]): boolean =>
  rows.some(({ role }) => role === 'datanode' || role === 'computenode') &&
  !rows.some(({ role }) => role === 'agent');

/** Returns the nodes as one controller sees them, and whether its version has the `isLeader` column. Guests may call it. */
export async function perfTable(
  session: DdbSession,
  options: { timeoutMs?: number } = {},
): Promise<{ nodes: ClusterNode[]; marksLeader: boolean }> {
  const table = await sharedCall(session, 'getClusterPerf', [true], options);
  if (table.form !== 'table' || table.rows.length === 0)
    throw unreadableReply('getClusterPerf', 'empty reply');
  const names = table.columns.map(({ name }) => name);
  const nodes = table.rows.map(nodeReader(names));
  if (nodes.length === 1 && isStandaloneNode(nodes[0])) nodes[0] = asReached(nodes[0], session);
  noteHeartbeats(nodes, session);
  return { nodes, marksLeader: names.includes('isLeader') };
}

/** Returns every node of the cluster as this controller sees it. Guests may call it. */
export async function clusterPerf(
  session: DdbSession,
  options: { timeoutMs?: number } = {},
): Promise<ClusterNode[]> {
  return (await perfTable(session, options)).nodes;
}

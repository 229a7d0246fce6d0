import { unreadableReply } from './cannot-tell';
import {
  getClusterNodesCfg,
  loadClusterNodesConfigs,
  saveClusterNodes,
  saveClusterNodesConfigs,
} from './cluster-config';
import { isDdbError } from './errors';
import { type ClusterNode, clusterPerf } from './perf';
import type { DdbSession } from './session';

const SAVE_MS = 20_000;

/** A node in the form that `addNode` expects. */
export interface JoiningNode {
  alias: string;
  role: 'datanode' | 'computenode';
  host: string;
  port: number;
  computeGroup?: string;
  zone?: string;
}

/** Adds a running agent to the cluster through the leader. The caller must write its row in cluster.nodes. Administrators only. */
export async function addAgentToController(
  session: DdbSession,
  agent: { host: string; port: number; alias: string },
): Promise<void> {
  await session.call('addAgentToController', [agent.host, agent.port, agent.alias]);
}

/** Adds a stopped data or compute node to the cluster through the leader. Its host's agent must already be registered. Administrators only. */
export async function addNode(session: DdbSession, node: JoiningNode): Promise<void> {
  const { host, port, alias, role, computeGroup = '', zone } = node;
  // Versions without groups or zones take five arguments.
  if (zone) await session.call('addNode', [host, port, alias, true, role, computeGroup, zone]);
  else if (computeGroup) await session.call('addNode', [host, port, alias, true, role, computeGroup]);
  else await session.call('addNode', [host, port, alias, true, role]);
}

/**
 * Removes stopped compute nodes from the running cluster. Returns false on servers without `removeNode`, which list
 * them until the controllers restart. Administrators only.
 */
export async function removeComputeNodes(session: DdbSession, aliases: string[]): Promise<boolean> {
  try {
    for (const alias of aliases) await session.call('removeNode', [alias]);
    return true;
  } catch (error) {
    if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) return false;
    throw error;
  }
}

const siteIn = (row: string) => row.split(',', 1)[0]?.trim() ?? '';
const aliasIn = (row: string) => siteIn(row).split(':')[2] ?? '';

/**
 * Returns a node list after additions and removals. Rows that already exist are unchanged. A moved node is removed
 * with its old address and added with the new one.
 */
export function changedRows(rows: string[], change: { add: string[]; remove: string[] }): string[] {
  const joins = new Set(change.add.map(siteIn));
  const kept = rows.filter((row) => joins.has(siteIn(row)) || !change.remove.includes(aliasIn(row)));
  const has = new Set(kept.map(siteIn));
  return [...kept, ...change.add.filter((row) => !has.has(siteIn(row)))];
}

const same = (a: string[], b: string[]) => a.length === b.length && a.every((row, at) => row === b[at]);

/**
 * Adds these rows to the leader's node list, removes these aliases, and reads the list back. Returns the rows, or
 * undefined if the saved list does not match.
 */
export async function saveNodeRows(
  session: DdbSession,
  change: { add: string[]; remove: string[] },
): Promise<string[] | undefined> {
  const rows = await getClusterNodesCfg(session);
  const wanted = changedRows(rows, change);
  // Saving an edit of a list that only looks empty would remove all nodes. A new agent is online before it has a row.
  const wouldLoseRow = ({ role, online, alias }: ClusterNode): boolean =>
    role === 'agent' && online && !wanted.some((row) => aliasIn(row) === alias);
  if (rows.length === 0 && wanted.length > 0 && (await clusterPerf(session)).some(wouldLoseRow))
    throw unreadableReply('getClusterNodesCfg', 'no nodes, although agents are online');
  if (!same(rows, wanted)) await saveClusterNodes(session, wanted, { timeoutMs: SAVE_MS });
  const now = await getClusterNodesCfg(session);
  return same(now, changedRows(now, change)) ? now : undefined;
}

/** Like `saveNodeRows`, but adds lines to cluster.cfg and removes keys. Does nothing if there is no change. */
export async function saveSettingLines(
  session: DdbSession,
  change: { add: string[]; remove: string[] },
): Promise<void> {
  if (change.add.length + change.remove.length === 0) return;
  const keyIn = (line: string) => line.split('=', 1)[0]?.trim() ?? '';
  const lines = await loadClusterNodesConfigs(session);
  const gone = new Set([...change.remove, ...change.add.map(keyIn)]);
  const wanted = [...lines.filter((line) => !gone.has(keyIn(line))), ...change.add];
  if (same([...lines].sort(), [...wanted].sort())) return;
  await saveClusterNodesConfigs(session, wanted, { timeoutMs: SAVE_MS });
  try {
    await session.call('reloadClusterConfig', []);
  } catch (error) {
    // Older servers apply the lines when the nodes next start.
    if (!isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) throw error;
  }
}

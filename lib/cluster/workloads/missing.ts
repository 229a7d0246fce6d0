import 'server-only';
import pMap from 'p-map';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { type NodeScripts, scriptsOf } from '@/lib/cluster/rollout/await-scripts';
import { isAppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { activeStatuses } from '@/lib/runs/transitions';
import { withScripts, withWorkload } from './compare';
import { NODES_AT_ONCE, readWorkload, readWorkloads } from './read';
import { NOTHING, type StoredWork, storedWork, updateWork } from './store';
import type { WorkItem, WorkState } from './types';

const LOG_MS = 30_000;
/** A node that has just started may still be subscribing, and its subscribers reconnecting. */
const YOUNG_MS = 30_000;
const LOADING_MS = 15 * 60_000;

/** What is wrong with a node's work since Deck stopped or started it. */
export interface MissingWork extends StoredWork {
  /** The same as `missing`. */
  items: WorkItem[];
}

/** Returns the nodes with missing work, a failed start-up script, or work that Deck could not look for. */
export async function missingWork(clusterId: string): Promise<MissingWork[]> {
  return (await storedWork(clusterId))
    .filter(({ missing, scriptError, unchecked }) => missing.length > 0 || scriptError || unchecked)
    .map((row) => ({ ...row, items: row.missing }));
}

async function scriptsNow(node: NodeArgs): Promise<NodeScripts | undefined> {
  try {
    return await onHost(node.hostId, (conn) =>
      scriptsOf({ conn, signal: AbortSignal.timeout(LOG_MS) }, node),
    );
  } catch (error) {
    if (!isAppError(error)) throw error;
    return undefined;
  }
}

async function isBusy(clusterId: string): Promise<boolean> {
  const where = { clusterId, status: { in: activeStatuses }, lane: { in: ['exclusive', 'urgent'] } };
  return (await db().run.count({ where })) > 0;
}

async function recheck(clusterId: string, row: StoredWork, nodes: NodeArgs[]): Promise<void> {
  const node = nodes.find(({ alias }) => alias === row.alias);
  if (!node) return updateWork(clusterId, row.alias, () => NOTHING);
  const work = await readWorkload(clusterId, node);
  if (work.state === 'down') return;
  const scripts = row.expected.length > 0 || row.scriptError ? await scriptsNow(node) : undefined;
  if (scripts && scripts.ageMs < (scripts.state === 'loading' ? LOADING_MS : YOUNG_MS)) return;
  if (await isBusy(clusterId)) return;
  // A user may have dismissed the row meanwhile.
  await updateWork(clusterId, row.alias, (state) =>
    state === NOTHING ? state : withWorkload(withScripts(state, scripts), work, nodes),
  );
}

/** Drops what has come back. Also makes the comparison for nodes whose run ended early, or that were started outside Deck. */
export async function recheckMissingWork(clusterId: string): Promise<void> {
  const rows = await storedWork(clusterId);
  if (rows.length === 0 || (await isBusy(clusterId))) return;
  const nodes = (await resolveCluster(clusterId)).installations.flatMap(nodesIn);
  await pMap(rows, (row) => recheck(clusterId, row, nodes), { concurrency: NODES_AT_ONCE });
}

/** Drops what has come back on these nodes, for the run that started them. */
export async function recheckNodes(clusterId: string, started: NodeArgs[], nodes: NodeArgs[]): Promise<void> {
  const open = new Set((await missingWork(clusterId)).map(({ alias }) => alias));
  for (const work of await readWorkloads(
    clusterId,
    started.filter(({ alias }) => open.has(alias)),
  ))
    await updateWork(clusterId, work.node.alias, (state) => withWorkload(state, work, nodes));
}

/** Forgets a node's missing work. The inventory of a stop that is under way stays. */
export async function dismissMissingWork(clusterId: string, alias: string, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const where = { clusterId_alias: { clusterId, alias } };
    const row = await tx.nodeWork.findUnique({ where, include: { cluster: { select: { name: true } } } });
    if (!row) return;
    const { expected, unchecked, missing } = row.state as unknown as WorkState;
    if (unchecked || expected.length === 0) await tx.nodeWork.delete({ where });
    else await tx.nodeWork.update({ where, data: { state: json({ ...NOTHING, expected }) } });
    await writeAudit(tx, actor, {
      action: 'cluster.dismiss-work',
      ...about('cluster', clusterId, row.cluster.name),
      details: { aliases: [alias], work: missing.map(({ name }) => name).join(', ') },
    });
  });
}

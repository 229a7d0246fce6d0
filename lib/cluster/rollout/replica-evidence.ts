// The best evidence about replicas that a server gives: the leader's list, or else the data nodes' own lists.

import { onNode } from '@/lib/cluster/installations/sessions/old-tables';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { type ChunkTally, type Outage, recoveryTasks, tallyChunks } from '@/lib/protocols/dolphindb/chunks';
import { flaggedChunks } from '@/lib/protocols/dolphindb/flagged-replicas';
import { heldChunks, loneFlagged, tallyHeld } from '@/lib/protocols/dolphindb/held-replicas';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { isWaived } from '@/lib/runs/waivers';
import { onlineData, outagesOf } from './last-scan';

const ASK_MS = 10_000;

/**
 * Returns what the online data nodes report themselves, less the replicas that the leader flags as corrupted. Undefined
 * if they cannot tell either, unless those flags alone show a last replica.
 */
export async function tallyOnNodes(
  clusterId: string,
  online: string[],
  outages: Outage[],
): Promise<ChunkTally | undefined> {
  const cluster = await resolveCluster(clusterId);
  const nodes = dataHoldersOf(cluster).filter(({ alias }) => online.includes(alias));
  const flags = outages.length > 0 ? await onLeaderOf(cluster, ASK_MS, flaggedChunks) : undefined;
  const { chunks = 0, flagged = [] } = flags ?? {};
  const ask = async (ids?: string[]) => {
    const lists = await Promise.all(
      nodes.map((node) => onNode(clusterId, node, (own) => heldChunks(own, ids))),
    );
    return new Map(lists.map((list, at) => [nodes[at]?.alias ?? '', list]));
  };
  return tallyHeld(ask, outages, flagged).catch((error: unknown) => {
    if (!cannotTellOf(error)) throw error;
    const lone = loneFlagged(flagged, outages);
    return lone.some((count) => count > 0) ? { chunks, incomplete: 0, writes: [], lone } : undefined;
  });
}

/** Counts the leader's recovery tasks, and none if that check is waived and cannot tell. */
export const openTasks = (ctx: ActionContext, leader: DdbSession): Promise<number> =>
  recoveryTasks(leader).catch(async (error: unknown) =>
    (await isWaived(ctx, error)) ? 0 : Promise.reject(error),
  );

/** Returns what a run's wait knows of the stop of these nodes. Throws "cannot tell" without a waiver, and when no evidence is left. */
export async function bestTally(
  ctx: ActionContext,
  leader: DdbSession,
  view: LeaderView,
  leaving: NodeArgs[],
): Promise<ChunkTally> {
  const outages = outagesOf(leaving, view);
  try {
    return (await tallyChunks(leader, outages)).tally;
  } catch (error) {
    if (!(await isWaived(ctx, error))) throw error;
    const tally = await tallyOnNodes(ctx.clusterId, onlineData(view), outages);
    if (tally) return tally;
    // No list of replicas is usable, but open recovery tasks still show that the stop must wait.
    if ((await openTasks(ctx, leader)) > 0) return { chunks: 0, incomplete: 1, writes: [], lone: [] };
    throw error;
  }
}

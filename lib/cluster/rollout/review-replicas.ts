// What a review learns about the replicas before some outages.
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import {
  type ChunkState,
  type ChunkTally,
  type LoneChunks,
  loneChunks,
  loneOneByOne,
  type Outage,
  recoveryTasks,
  tallyChunks,
} from '@/lib/protocols/dolphindb/chunks';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { FailedQueries } from './failed-queries';
import { tallyOnNodes } from './replica-evidence';

export interface ReplicaFacts {
  /** For each outage. Absent if no list can tell. */
  lone?: LoneChunks[];
  /** What cannot tell counts as 0. Absent if the query of the tasks failed in another way. */
  chunks?: ChunkState;
}

interface Asking {
  clusterId: string;
  /** An administrator's session on the leader. */
  session: DdbSession;
  online: string[];
  failed: FailedQueries;
}

/** Notes that the leader's list cannot tell, and asks the data nodes instead. Throws any other error. */
export async function askNodesInstead(
  error: unknown,
  { clusterId, online, failed }: Asking,
  outages: Outage[],
): Promise<ChunkTally | undefined> {
  if (!cannotTellOf(error)) throw error;
  failed.note(error);
  return tallyOnNodes(clusterId, online, outages);
}

/** One scan shows whether any of the outages takes a last replica. */
export async function reviewReplicas(asking: Asking, outages: Outage[]): Promise<ReplicaFacts> {
  const { session, failed } = asking;
  let isListed = true;
  const tally = await tallyChunks(session, outages).then(
    (found) => found.tally,
    (error: unknown) => {
      isListed = false;
      return askNodesInstead(error, asking, outages);
    },
  );
  const recovering = await recoveryTasks(session).catch((error: unknown) => {
    failed.note(error);
    return cannotTellOf(error) ? 0 : undefined;
  });
  const { chunks = 0, incomplete = 0 } = tally ?? {};
  const state = recovering === undefined ? {} : { chunks: { chunks, incomplete, recovering } };
  if (!tally) return state;
  const lone: LoneChunks[] = [];
  for (const [at, { away, online, oneByOne }] of outages.entries()) {
    const count = tally.lone[at] ?? 0;
    const named =
      count > 0 && isListed
        ? await (oneByOne ? loneOneByOne : loneChunks)(session, away, online).catch(failed.note)
        : undefined;
    lone.push(named ?? { count, examples: [] });
  }
  return { lone, ...state };
}

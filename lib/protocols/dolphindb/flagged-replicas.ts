// Reads only the leader's flag for a corrupted replica, which stays evidence when the rest of its list cannot tell.
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { type ListedChunk, listedReplicas } from './chunk-replies';
import { pathOf } from './dfs-path';
import { pagedRows } from './paged-rows';
import { ungated } from './reader-gate';
import type { DdbSession } from './session';
import { records } from './values';

export type FlaggedChunk = Pick<ListedChunk, 'id' | 'path' | 'replicas'>;

export interface Flags {
  chunks: number;
  /** The chunks with a corrupted replica. */
  flagged: FlaggedChunk[];
}

/** With fewer chunks, damage could explain a flag on every replica. */
const SEVERAL = 3;

/** Returns nothing if the column has no such flag where Deck expects it. Needs an administrator session on the leader. */
export async function flaggedChunks(session: DdbSession): Promise<Flags | undefined> {
  const query = 'select string(chunkId) as id, file, replicas from getClusterChunksStatus()';
  const rows = await ungated(() => pagedRows(session, query, records)).catch((error: unknown) => {
    if (!cannotTellOf(error)) throw error;
    return undefined;
  });
  if (!rows) return undefined;
  const flagged: FlaggedChunk[] = [];
  let hasSound = false;
  for (const { id, file, replicas: cell } of rows) {
    const replicas = listedReplicas(String(cell ?? '').replace(/[;|]/g, ','));
    if (replicas.some(({ hasOddFlag }) => hasOddFlag)) return undefined;
    hasSound ||= replicas.some(({ corrupted }) => !corrupted);
    if (replicas.some(({ corrupted }) => corrupted))
      flagged.push({ id: String(id), path: pathOf(String(file)), replicas });
  }
  return hasSound || flagged.length < SEVERAL ? { chunks: rows.length, flagged } : undefined;
}

// The chunks that reviewed drops have deleted. Backups do not take their absence for a loss.
import 'server-only';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { saveObservation } from '@/lib/runs/observations';

const prefixOf = (database: string): string => `dropped-chunks:${sha256(database).slice(0, 16)}:`;

/** Call it before the drop, which may outlive Deck's call. `isDropped: false` takes that back. */
export const noteDropped = (
  runId: string,
  database: string,
  ids: string[],
  isDropped = true,
): Promise<void> =>
  saveObservation(runId, prefixOf(database) + sha256(ids.join()).slice(0, 16), isDropped ? ids : []);

async function noted(database: string, run: Prisma.RunWhereInput): Promise<Set<string>> {
  const rows = await db().runObservation.findMany({
    where: { run, name: { startsWith: prefixOf(database) } },
    select: { value: true },
  });
  return new Set(rows.flatMap(({ value }) => value as string[]));
}

export const chunksDroppedBy = (id: string, database: string): Promise<Set<string>> =>
  noted(database, { id });

/** Returns the ids of a database's chunks that runs dropped, unless those had ended before `since`. */
export const droppedChunks = (clusterId: string, database: string, since: Date): Promise<Set<string>> =>
  noted(database, {
    clusterId,
    kind: 'drop-partitions',
    OR: [{ endedAt: null }, { endedAt: { gte: since } }],
  });

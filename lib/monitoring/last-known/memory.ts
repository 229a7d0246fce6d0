// Keeps each cluster's memory, also across a restart of Deck.
import 'server-only';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { isCurrent } from '@/lib/state/streaks';
import type { Memory } from '@/lib/state/types';

interface Kept {
  memory?: Memory;
  /** The digest of the stored memory. */
  saved: string;
}

const all = (): Map<string, Kept> => singleton('state-memory', () => new Map());
const inTurn = keyedMutex();

/** Changes with each failure and each quiet minute, so a sound cluster costs no write. */
function digestOf(memory: Partial<Memory> = {}): string {
  const { nodes = [], reads, writes, elections, probes, cannotStore, blocked, stalled } = memory;
  const streaks = [...nodes, reads, writes, elections, probes].map(
    (each) => each && [each.failures, each.failingMs === undefined, Math.floor(each.quietMs / 60_000)],
  );
  return [...streaks, cannotStore, blocked, stalled].join(';');
}

/** Returns the live object. */
export async function keptMemory(clusterId: string): Promise<Kept> {
  const stored = all().has(clusterId) ? undefined : await probeNote(clusterId, 'memory');
  // A failed disk does not mend with time.
  const failed = stored?.cannotStore?.length
    ? { at: stored.at, nodes: [], cannotStore: stored.cannotStore }
    : undefined;
  const memory = stored && isCurrent(stored, Date.now()) ? stored : failed;
  const kept = all().get(clusterId) ?? { memory, saved: digestOf(stored) };
  all().set(clusterId, kept);
  return kept;
}

/** Never throws, because a full disk must not stop monitoring. */
export async function saveMemory(clusterId: string): Promise<void> {
  const kept = all().get(clusterId);
  if (!kept?.memory || digestOf(kept.memory) === kept.saved) return;
  const { memory } = kept;
  kept.saved = digestOf(memory);
  await inTurn(clusterId, () =>
    db().$transaction(async (tx) => {
      if ((await tx.cluster.count({ where: { id: clusterId } })) > 0)
        await saveProbeNote(clusterId, 'memory', memory, tx);
    }),
  ).catch((err: unknown) => logger().warn({ err, clusterId }, 'storing the recent failures failed'));
}

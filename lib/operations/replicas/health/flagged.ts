// What a replica check still reports when it cannot compare the lists of chunks.

import { toAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { type FlaggedChunk, flaggedChunks } from '@/lib/protocols/dolphindb/flagged-replicas';
import { isOfFailedReader } from '@/lib/protocols/dolphindb/reader-gate';
import { budgeted } from '@/lib/protocols/dolphindb/scan-budget';
import { onStorageLeader, type Storage } from './snapshot';
import { confirm } from './summary';
import type { Problem, ReplicaReport } from './types';

export const unchecked: ReplicaReport = {
  chunks: 0,
  offline: [],
  nodes: [],
  counts: {},
  recovering: 0,
  problems: [],
  watched: [],
};

const problemOf = ({ id, path, replicas }: FlaggedChunk): Problem => ({
  id,
  path,
  kind: 'corrupted',
  version: Math.max(...replicas.map(({ version }) => version || 0)),
  state: '',
  replicas: replicas.map(({ alias, version, corrupted }) => ({
    alias,
    version: version || 0,
    state: corrupted ? 'corrupted' : 'ok',
  })),
});

/** Returns the report of a check that ended in this error. */
export async function failedReport(
  storage: Storage,
  before: ReplicaReport,
  error: unknown,
): Promise<ReplicaReport> {
  const { code, text } = toAppError(error);
  if (!cannotTellOf(error) && code !== 'COMPAT-DISABLED') return { ...before, failure: text };
  const kept: ReplicaReport = isOfFailedReader(error) ? { ...unchecked, isWithdrawn: true } : before;
  const flags = await budgeted(storage.clusterId, 'replicas', () =>
    onStorageLeader(storage, flaggedChunks),
  ).catch(() => undefined);
  // Without an answer, a flag that was seen stands.
  if (!flags) return { ...(before.counts.corrupted ? before : kept), failure: text, untold: text };
  if (flags.flagged.length === 0 && !kept.counts.corrupted) return { ...kept, failure: text, untold: text };
  const ids = new Set(flags.flagged.map(({ id }) => id));
  const found = [
    ...flags.flagged.map(problemOf),
    ...kept.problems.filter(({ id, kind }) => kind !== 'corrupted' && !ids.has(id)),
  ];
  const now = Date.now();
  return {
    ...unchecked,
    ...confirm(found, found, before.problems, now),
    checkedAt: now,
    chunks: flags.chunks,
    untold: text,
    isWithdrawn: true,
  };
}

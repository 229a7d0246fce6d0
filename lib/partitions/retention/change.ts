// What a new retention does to the partitions that exist. Pure.
import { type RetentionFate, retentionFate } from '@/lib/cluster/time-partitions/expiry';
import { DAY_MS } from '@/lib/cluster/time-partitions/spans';
import type { DatedChunk, DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { RetentionPolicy } from '@/lib/protocols/dolphindb/retention';

export interface RetentionChange {
  before: RetentionPolicy | undefined;
  /** It has the cold age and the dimension of `before`. */
  after: RetentionPolicy;
  isLonger: boolean;
  /** A first or shorter retention always counts as deleting, and a longer one if it has `doomed` chunks. */
  deletes: boolean;
  /** DolphinDB will delete them soon. For a longer retention, only those that it has overlooked so far. */
  doomed: DatedChunk[];
  /** Past the new retention, but too old for DolphinDB to look at. */
  overlooked: DatedChunk[];
  /** Overlooked so far, and within the longer retention. They go when they reach its end. */
  regained: DatedChunk[];
}

export function changeOf(
  { retention: before, dates, chunks, now }: DatedDatabase,
  hours: number,
): RetentionChange {
  const after = { dimension: dates?.level ?? 0, ...before, hours };
  const isLonger = before !== undefined && hours > before.hours;
  const having = (fate: RetentionFate, among: DatedChunk[]) =>
    among.filter(({ partition }) => retentionFate(partition, after, now) === fate);
  // DolphinDB checks daily, so what leaves its ten days within a day may never be deleted.
  const spared = isLonger
    ? chunks.filter(({ partition }) => retentionFate(partition, before, now + DAY_MS) === 'overlooked')
    : [];
  const doomed = having('deleted', isLonger ? spared : chunks);
  return {
    before,
    after,
    isLonger,
    deletes: !isLonger || doomed.length > 0,
    doomed,
    overlooked: having('overlooked', chunks),
    regained: having('kept', spared),
  };
}

/** Equal for equal policies. */
export const policyText = (policy: RetentionPolicy | undefined): string =>
  policy
    ? `retentionHours=${policy.hours}, retentionDimension=${policy.dimension}, hoursToColdVolume=${policy.hoursToCold ?? 'none'}`
    : 'no policy';

// When a streak of failures is more than bad luck.
import type { ClusterState, Memory, Streak } from './types';

export const REPEATS = 3;
/** A failure that outlasts the earlier ones by half, within these limits, is no longer one of a series. */
const LASTING_MS = { least: 30_000, most: 120_000 };
/** An older memory says nothing about the present. */
const VALID_MS = 15 * 60_000;

export const isCurrent = ({ at }: Memory, now: number): boolean => Math.abs(now - at) < VALID_MS;

export function repeats(streak: Streak | undefined, times = REPEATS): streak is Streak {
  if (!streak || streak.failures < times) return false;
  const { failingMs = 0, longestMs } = streak;
  return failingMs < Math.min(LASTING_MS.most, Math.max(LASTING_MS.least, 1.5 * longestMs));
}

export const isCrashLoop = ({ exits = 0 }: Streak): boolean => exits >= REPEATS;

/** Returns the streaks of the nodes that keep failing, whether or not they work at this moment. */
export const repeatedFailures = ({ memory }: ClusterState): Memory['nodes'] =>
  memory?.nodes.filter((streak) => repeats(streak)) ?? [];

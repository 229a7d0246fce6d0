/** Milliseconds since 1970. */
type Span = [from: number, to: number];

const SHORTEST_MS = 10_000;

/**
 * Returns the time axis for points at the times `at`. It starts at the first point, so that a short history fills
 * the chart. It keeps its end, so that data which stopped arriving does not look current.
 */
export function chartSpan(at: number[], [from, to]: Span): Span {
  return [Math.max(from, Math.min(at[0] ?? from, to - SHORTEST_MS)), to];
}

/** Whether points have stopped arriving, so that the last one is not the current value. */
export function hasEnded(at: number[], [, to]: Span): boolean {
  const last = at.at(-1) ?? 0;
  return to - last > 3 * Math.max(SHORTEST_MS, last - (at.at(-2) ?? last));
}

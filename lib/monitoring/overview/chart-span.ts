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

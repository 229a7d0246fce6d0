/** How long a new Deck is left alone. Many jobs first run after a minute. */
export const SETTLE_SECONDS = Number(process.env.BENCH_SETTLE ?? 70);
/** How many of the most frequent statements, commands and calls to print. */
export const DETAIL_LINES = Number(process.env.BENCH_DETAILS ?? 0);

/** Returns how many seconds some work took. */
export async function seconds(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

export function median(values: number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** With fewer values, the 95th percentile would be the largest or the next one. */
export const PERCENTILE_ROUNDS = 40;

/** Returns the 95th percentile by nearest rank, or undefined if there are too few values for one. */
export function percentile95(values: number[]): number | undefined {
  if (values.length < PERCENTILE_ROUNDS) return undefined;
  return values.toSorted((a, b) => a - b)[Math.ceil(values.length * 0.95) - 1];
}

/** Returns a report line: the name, the median in seconds, and each round's value. */
export function line(name: string, values: number[]): string {
  const rounds = values.map((value) => value.toFixed(2)).join('  ');
  return `  ${name.padEnd(34)} ${median(values).toFixed(2).padStart(8)} s   (${rounds})`;
}

/** Returns report columns: Deck's figure, and if there is a baseline, its figure and the ratio. */
export function beside([own = Number.NaN, baseline]: number[], digits = 0): string {
  const cell = (value: number, shown: number): string =>
    (Number.isFinite(value) ? value.toFixed(shown) : '-').padStart(7);
  return cell(own, digits) + (baseline === undefined ? '' : cell(baseline, digits) + cell(own / baseline, 2));
}

/** Returns a report line that compares a ratio with its target and shows whether the target was met. */
export function verdict(
  name: string,
  ratio: number,
  wanted: { atLeast: number } | { atMost: number },
): string {
  const [reached, words] =
    'atLeast' in wanted
      ? [ratio >= wanted.atLeast, `at least ${wanted.atLeast}`]
      : [ratio <= wanted.atMost, `at most ${Number(wanted.atMost.toFixed(3))}`];
  return `  ${name.padEnd(34)} ${ratio.toFixed(2).padStart(8)}     wanted ${words}: ${reached ? 'met' : 'MISSED'}`;
}

import { metricNames, type NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import { significant } from './significant';

export const streamMetrics = ['queueDepth', 'messageRate', 'failureRate'] as const;
export type Metric = NodeMetric | (typeof streamMetrics)[number];
const allMetrics: Metric[] = [...metricNames, ...streamMetrics];

/** Mean values over one interval, by DolphinDB's column names. Unknown metrics are absent. */
export interface Sample {
  /** Start of the interval, in seconds since 1970. */
  at: number;
  figures: Partial<Record<Metric, number>>;
}

/** Chart data: one value per point for every metric, null where unknown. */
export interface Series {
  /** Milliseconds since 1970. */
  at: number[];
  values: Partial<Record<Metric, (number | null)[]>>;
}

const DIGITS = 4;
const MINUTE_S = 60;

/** Returns the mean of several samples, to four significant digits, with the timestamp `at`. */
export function meanOf(samples: Sample[], at: number, metrics: readonly Metric[] = allMetrics): Sample {
  const figures: Sample['figures'] = {};
  for (const name of metrics) {
    let sum = 0;
    let count = 0;
    for (const sample of samples) {
      const value = sample.figures[name];
      if (value === undefined) continue;
      sum += value;
      count++;
    }
    if (count > 0) figures[name] = significant(sum / count, DIGITS);
  }
  return { at, figures };
}

/** Returns the means over intervals of `seconds` of samples in any order, sorted by time. Intervals without a sample are left out. */
export function thinned(samples: Sample[], seconds: number, metrics?: Metric[]): Sample[] {
  const startOf = ({ at }: Sample): number => Math.floor(at / seconds) * seconds;
  const means: Sample[] = [];
  for (let from = 0, to = 1; to <= samples.length; to++) {
    const start = startOf(samples[from] as Sample);
    const next = to < samples.length ? startOf(samples[to] as Sample) : Number.POSITIVE_INFINITY;
    if (next === start) continue;
    if (next < start) {
      const sorted = samples.toSorted((a, b) => startOf(a) - startOf(b));
      return thinned(sorted, seconds, metrics);
    }
    means.push(meanOf(samples.slice(from, to), start, metrics));
    from = to;
  }
  return means;
}

/** Samples further apart than this many times the usual distance have a gap between them. */
const GAP = 2.5;
/** Polling slows to this by default whenever no page is open. */
const BACKGROUND_SECONDS = 10;

function usualDistance(samples: Sample[], at: number): number {
  const near = samples.slice(Math.max(0, at - 3), at + 3);
  const distances = near.slice(1).map((sample, i) => sample.at - (near[i]?.at ?? sample.at));
  return distances.sort((a, b) => a - b)[distances.length >> 1] ?? 0;
}

/** What is known of one line of a chart. Both lists are sorted by time. */
export interface LineSamples {
  /** Means, each at the middle of its interval. */
  stored: Sample[];
  /** The longest of those intervals, in seconds. */
  resolutionS: number;
  /** Single readings, which follow the means. */
  polled: Sample[];
}

/** Returns the seconds between polls at their slowest usual pace. */
const paceOf = (polled: Sample[]): number =>
  Math.round(Math.min(BACKGROUND_SECONDS, Math.max(0, ...polled.map((_, at) => usualDistance(polled, at)))));

/** Returns the seconds that each point of a chart covers. 0 leaves the polls as they are. */
function stepOf(lines: LineSamples[], most: number): number {
  const coarsest = Math.max(
    ...lines.map(({ stored, resolutionS, polled }) => (stored.length > 0 ? resolutionS : paceOf(polled))),
  );
  const unit = Math.max(1, coarsest);
  const steps = lines.map(({ stored, polled }) => {
    const all = [...stored, ...polled];
    const count = new Set(all.map(({ at }) => Math.floor(at / unit))).size;
    const span = (all.at(-1)?.at ?? 0) - (all[0]?.at ?? 0);
    if (count > most) return Math.ceil(span / most / unit) * unit;
    return coarsest > 1 || all.length > most ? unit : 0;
  });
  return Math.max(...steps);
}

function pointsOf({ stored, polled }: LineSamples, step: number, metrics: Metric[]): Sample[] {
  if (step === 0) return polled;
  const first = (stored[0] ?? polled[0])?.at ?? 0;
  const last = (polled.at(-1) ?? stored.at(-1))?.at ?? 0;
  // A minute of polls must not outweigh a stored minute.
  const recent = step > MINUTE_S ? thinned(polled, MINUTE_S, metrics) : polled;
  return thinned([...stored, ...recent], step, metrics).map(({ at, figures }) => ({
    at: Math.min(Math.max(at + step / 2, first), last),
    figures,
  }));
}

/**
 * Returns at most `max` points for each line of a chart, all at one resolution: the coarsest that any part has. Means
 * are smoother than polls, so a change of resolution would look like a change of load.
 */
export function seriesOf(lines: LineSamples[], metrics: Metric[], max: number): Series[] {
  const step = stepOf(lines, Math.floor(max * 0.75));
  return lines.map((line) => withGaps(pointsOf(line, step, metrics), metrics, max));
}

/** Gives each gap a null point, so that a chart does not draw a line across it. */
function withGaps(points: Sample[], metrics: Metric[], max: number): Series {
  const series: Series = { at: [], values: Object.fromEntries(metrics.map((name) => [name, []])) };
  const add = (at: number, figures: Sample['figures']) => {
    series.at.push(Math.round(at * 1000));
    for (const name of metrics) series.values[name]?.push(figures[name] ?? null);
  };
  points.forEach((point, i) => {
    const before = points[i - 1];
    const room = series.at.length + points.length - i < max;
    if (
      before &&
      room &&
      point.at - before.at > GAP * Math.max(BACKGROUND_SECONDS, usualDistance(points, i))
    ) {
      add((before.at + point.at) / 2, {});
    }
    add(point.at, point.figures);
  });
  return series;
}

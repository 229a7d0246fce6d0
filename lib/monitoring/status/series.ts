import { metricNames, type NodeMetric } from '@/lib/core/perf-columns';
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

/** Returns at most `max` points from samples sorted by time. Each gap gets a null point, so that a chart does not draw a line across it. */
export function seriesOf(samples: Sample[], metrics: Metric[], max: number): Series {
  const first = samples[0]?.at ?? 0;
  const span = (samples.at(-1)?.at ?? 0) - first;
  const wanted = Math.floor(max * 0.75);
  const points =
    samples.length > wanted ? thinned(samples, Math.max(1, Math.ceil(span / wanted)), metrics) : samples;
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

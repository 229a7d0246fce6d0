import { emptyObject, metricNames, type NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { Sample } from './series';
import { significant } from './significant';
import type { NodeStatus } from './types';

const MINUTE_S = 60;
const DIGITS = 4;
/** Configured limits are not recorded in the history. */
const limits = new Set(['maxConnections', 'maxMemSize', 'workerNum']);
const kept = metricNames.filter((name) => !limits.has(name));
const COMPLETE = emptyObject<Sample['figures']>(kept);

export interface NodeMean extends Sample {
  clusterId: string;
  alias: string;
}

/** For each metric, its sum and then its count. */
type Sums = Float64Array;
/** By the start of the minute, then by alias. */
type Minutes = Map<number, Map<string, Sums>>;

/** Accumulates polled metrics into one mean per completed minute. */
export class MinuteMeans {
  private readonly open = new Map<string, Minutes>();

  /** Returns the clusters that have sums. */
  clusterIds(): string[] {
    return [...this.open.keys()];
  }

  /** Adds one poll's metrics. `at` is in epoch seconds. */
  add(clusterId: string, nodes: Pick<NodeStatus, 'alias' | 'figures'>[], at: number): void {
    const minute = Math.floor(at / MINUTE_S) * MINUTE_S;
    const minutes: Minutes = this.open.get(clusterId) ?? new Map();
    const own = minutes.get(minute) ?? new Map<string, Sums>();
    this.open.set(clusterId, minutes.set(minute, own));
    for (const { alias, figures } of nodes) {
      let sums = own.get(alias);
      if (!sums) {
        sums = new Float64Array(2 * kept.length);
        own.set(alias, sums);
      }
      for (let column = 0; column < kept.length; column++) {
        const figure = figures[kept[column] as NodeMetric];
        if (figure === null || figure === undefined) continue;
        sums[2 * column] = (sums[2 * column] ?? 0) + Number(figure);
        sums[2 * column + 1] = (sums[2 * column + 1] ?? 0) + 1;
      }
    }
  }

  /** Removes and returns a cluster's means for the minutes that ended before `now` (epoch seconds). Nodes without data are omitted. */
  take(clusterId: string, now: number): NodeMean[] {
    const means: NodeMean[] = [];
    const minutes: Minutes = this.open.get(clusterId) ?? new Map();
    for (const [at, own] of minutes) {
      if (at + MINUTE_S > now) continue;
      minutes.delete(at);
      for (const [alias, sums] of own)
        if (sums.some(Boolean)) means.push({ clusterId, alias, at, figures: meansIn(sums) });
    }
    if (minutes.size === 0) this.open.delete(clusterId);
    return means;
  }
}

function meansIn(sums: Sums): Sample['figures'] {
  // A copy of a complete object keeps V8's fast layout, which matters for a fleet.
  const figures: Sample['figures'] = kept.every((_, column) => sums[2 * column + 1]) ? { ...COMPLETE } : {};
  kept.forEach((name, column) => {
    const count = sums[2 * column + 1] ?? 0;
    if (count > 0) figures[name] = significant((sums[2 * column] ?? 0) / count, DIGITS);
  });
  return figures;
}

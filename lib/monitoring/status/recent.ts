import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import type { Sample } from './series';
import type { NodeStatus } from './types';

/** How long raw samples are kept, in seconds. */
export const RECENT_S = 600;
/** Memory limit for one cluster's raw samples, in bytes. */
const MAX_BYTES = 24 * 2 ** 20;
const WIDTH = metricNames.length;
const MIN_POINTS = 60;

/** A ring buffer of a node's recent metrics. Single precision is enough for charts. It grows to `max` points only while polls come that often. */
class Ring {
  private times = new Float64Array(MIN_POINTS + 2);
  private values = new Float32Array(this.points * WIDTH);
  private written = 0;

  constructor(readonly max: number) {}

  private get points(): number {
    return this.times.length;
  }

  private grow(): void {
    const points = Math.min(this.max, 2 * this.points);
    const times = new Float64Array(points);
    const values = new Float32Array(points * WIDTH);
    for (let n = 0; n < this.points; n++) {
      const slot = (this.written + n) % this.points;
      times[n] = this.times[slot] ?? 0;
      values.set(this.values.subarray(slot * WIDTH, (slot + 1) * WIDTH), n * WIDTH);
    }
    this.written = this.points;
    [this.times, this.values] = [times, values];
  }

  add(at: number, figures: NodeStatus['figures']): void {
    const oldest = this.times[this.written % this.points] ?? 0;
    if (this.written >= this.points && this.points < this.max && at - oldest < RECENT_S) this.grow();
    const slot = this.written++ % this.points;
    this.times[slot] = at;
    metricNames.forEach((name, column) => {
      const figure = figures[name];
      this.values[slot * WIDTH + column] =
        figure === null || figure === undefined ? Number.NaN : Number(figure);
    });
  }

  get last(): number {
    return this.written === 0
      ? Number.NEGATIVE_INFINITY
      : (this.times[(this.written - 1) % this.points] ?? 0);
  }

  samples(from: number, only?: string[]): Sample[] {
    const columns = [...metricNames.entries()].filter(([, name]) => only?.includes(name) ?? true);
    const first = Math.max(0, this.written - this.points);
    const all: Sample[] = [];
    for (let n = first; n < this.written; n++) {
      const slot = n % this.points;
      const at = this.times[slot] ?? 0;
      if (at < from) continue;
      const known = columns.flatMap(([column, name]) => {
        const value = this.values[slot * WIDTH + column] ?? Number.NaN;
        return Number.isNaN(value) ? [] : [[name, value] as const];
      });
      all.push({ at, figures: Object.fromEntries(known) });
    }
    return all;
  }
}

/** The last ten minutes of all nodes of a cluster at the resolution of the polls; coarser where a cluster has very many nodes. */
export class RecentFigures {
  private readonly rings = new Map<string, Ring>();

  /** Adds one poll's metrics. `at` is in epoch seconds. */
  add(nodes: Pick<NodeStatus, 'alias' | 'figures'>[], at: number): void {
    const fit = Math.floor(MAX_BYTES / (Math.max(1, nodes.length) * WIDTH * 4));
    const points = Math.min(RECENT_S, Math.max(MIN_POINTS, fit));
    const present = new Set(nodes.map(({ alias }) => alias));
    for (const alias of this.rings.keys()) if (!present.has(alias)) this.rings.delete(alias);
    for (const { alias, figures } of nodes) {
      const known = this.rings.get(alias);
      const ring = known && known.max >= points ? known : new Ring(points);
      if (ring !== known) this.rings.set(alias, ring);
      if (at - ring.last >= (RECENT_S / ring.max) * 0.9) ring.add(at, figures);
    }
  }

  /** Returns the samples of a node since `from`, in seconds since 1970. */
  samples(alias: string, from: number, only?: string[]): Sample[] {
    return this.rings.get(alias)?.samples(from, only) ?? [];
  }
}

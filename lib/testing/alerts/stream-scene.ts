import { afterEach, beforeEach, vi } from 'vitest';
import type { Scene } from '@/lib/alerts/checks/check';
import { observe } from '@/lib/alerts/checks/judge';
import { alertKinds, checks, standardRule } from '@/lib/alerts/checks/list';
import type { Facts } from '@/lib/alerts/observe/types';
import { evaluate, type Memory, openOf, subjectsOf } from '@/lib/alerts/rules/evaluate';
import { type ClusterStreams, newNode } from '@/lib/monitoring/streams/state';
import { type Listings, readListings, streamingCluster } from '../streams';
import { scene, status } from './observations';

const rules = alertKinds.filter((kind) => checks[kind].source === 'streams').map(standardRule);

/** Two nodes under the default rules. Time starts at 17:00 on the nodes' clocks. */
class StreamScene {
  cluster: ClusterStreams = streamingCluster(['d1', 'd2']);
  more: Partial<Scene> = {};
  facts: Partial<Facts> = {};
  /** Every alert that was raised or cleared. */
  events: string[] = [];
  private memory: Memory = new Map();
  private readings = 0;

  /** Reads the nodes twice a minute and evaluates the rules. Returns the open alerts. */
  async pass(minutes: number, listings: (reading: number) => Record<string, Listings>): Promise<string[]> {
    for (let step = 0; step < 2 * minutes; step++) {
      const now = Date.now() + 30_000;
      vi.setSystemTime(now);
      for (const [alias, own] of Object.entries(listings(++this.readings)))
        await readListings(this.cluster, alias, own);
      const more = { ...this.more, now, tracked: subjectsOf(this.memory) };
      const seen = observe(scene(status([]), more, { ...this.facts, streams: this.cluster }), rules);
      const { events, memory } = evaluate(seen, rules, this.memory, now);
      this.memory = memory;
      this.events.push(...events.map(({ type, kind }) => `${type} ${kind}`));
    }
    return openOf(this.memory).map(({ kind, subject }) => `${kind} ${subject}`.trim());
  }

  /** Keeps only what is stored. */
  restartDeck(): void {
    const { nodes } = this.cluster;
    this.cluster = streamingCluster([...nodes.keys()]);
    for (const [alias, { remembered }] of nodes)
      this.cluster.nodes.set(alias, newNode(alias, JSON.parse(JSON.stringify(remembered))));
  }
}

/** Returns a scene that starts afresh for each test of a file. */
export function withStreamScene(): StreamScene {
  const own = new StreamScene();
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2030-01-15T09:00:00Z') });
    Object.assign(own, new StreamScene());
  });
  afterEach(() => vi.useRealTimers());
  return own;
}

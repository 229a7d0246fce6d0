import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { destroyedIds } from '@/lib/cluster/records/queries';
import { groupBy } from '@/lib/core/group-by';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { expectations, noteSeenRunning } from '@/lib/monitoring/last-known/planned-stops';
import { outagesOf } from '@/lib/monitoring/outages/outages';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { type AlertEvent, judgeAlerts } from './checks/judge';
import { readFacts } from './facts';
import { addReason } from './incidents/add-reason';
import { type Sample, withSample } from './incidents/samples';
import { openAlertKeys, storeEvents } from './incidents/store';
import { evaluate, type Memory, memoryOf, openOf, subjectsOf } from './rules/evaluate';
import { rulesFor } from './rules/rules';

/** The longest that an alert waits for its cause to be determined. */
const reasonMs = 5000;

const destroyed = sharedValue('destroyed-clusters', destroyedIds);

interface Watched {
  memory: Memory;
  samples?: Sample[];
  /** An evaluation is in progress. They run one at a time, because each builds on the previous one. */
  busy: boolean;
}

/** Evaluates clusters and stores the results. There is one instance per process. */
export class Evaluator {
  private readonly clusters = new Map<string, Watched>();

  constructor(
    private readonly statusOf: (clusterId: string) => ClusterStatus | undefined,
    private readonly now: () => number = Date.now,
  ) {}

  /** Loads the alerts that were open before this process started. */
  async load(): Promise<void> {
    for (const [id, open] of groupBy(await openAlertKeys(), ({ clusterId }) => clusterId))
      this.clusters.set(id, { memory: memoryOf(open, this.now()), busy: false });
  }

  /** Clears the alerts of destroyed clusters, which are no longer evaluated. */
  async dropDestroyed(): Promise<void> {
    for (const clusterId of (await destroyed()).filter((id) => this.clusters.has(id))) {
      const open = (await openAlertKeys()).filter((each) => each.clusterId === clusterId);
      await storeEvents(
        clusterId,
        open.map(({ kind, subject }) => ({ type: 'clear', kind, subject })),
        new Date(this.now()),
      );
      this.clusters.delete(clusterId);
    }
  }

  /** Evaluates one cluster. Never throws. */
  async evaluate(clusterId: string): Promise<void> {
    const watched: Watched = this.clusters.get(clusterId) ?? { memory: new Map(), busy: false };
    this.clusters.set(clusterId, watched);
    if (watched.busy) return;
    watched.busy = true;
    try {
      await this.turn(clusterId, watched);
    } catch (err) {
      noteFault(err);
      logger().error({ err, clusterId }, 'evaluating alert rules failed');
    } finally {
      watched.busy = false;
    }
  }

  private async turn(clusterId: string, watched: Watched): Promise<void> {
    const now = this.now();
    const status = this.statusOf(clusterId);
    if (status) await noteSeenRunning(status, now);
    const facts = status && (await readFacts(clusterId, now));
    if (!status || !facts) return;
    const rules = await rulesFor(clusterId);
    const expected = expectations(clusterId, now, status.intervalMs);
    const state = await observedState(clusterId, status);
    const scene = {
      state,
      status,
      facts,
      ...expected,
      now,
      tracked: subjectsOf(watched.memory),
    };
    const observations = judgeAlerts(scene, rules, openOf(watched.memory));
    const { events, memory } = evaluate(observations, rules, watched.memory, now);
    const samples = withSample(watched.samples ?? [], state, now);
    const dated = events.map((event) => ({
      at: now - (rules.find(({ kind }) => kind === event.kind)?.forS ?? 0) * 1000,
      ...event,
    }));
    await storeEvents(clusterId, await withReasons(clusterId, dated), new Date(now), {
      nodes: state.nodes,
      samples,
    });
    // Update the state last, so that the evaluation is repeated if storing failed.
    watched.memory = memory;
    watched.samples = samples;
  }
}

/** Adds the cause to node-down alerts, if the host responds in time. */
async function withReasons(clusterId: string, events: AlertEvent[]): Promise<AlertEvent[]> {
  if (!events.some(({ type, kind }) => type === 'raise' && kind === 'node-down')) return events;
  const late = sleep(reasonMs, [], { ref: false });
  const outages = await Promise.race([outagesOf(clusterId), late]).catch((err: unknown) => {
    logger().warn({ err, clusterId }, 'the reason why nodes are down could not be determined');
    return [];
  });
  const reasons = new Map(outages.map(({ alias, why }) => [alias, why]));
  return events.map((event) => {
    const why = event.type === 'raise' && event.kind === 'node-down' ? reasons.get(event.subject) : undefined;
    if (!why || event.type !== 'raise') return event;
    return { ...event, message: addReason(event.message, why) };
  });
}

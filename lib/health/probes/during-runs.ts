// What the probes must leave to a run: only the nodes and files that it is changing.
import 'server-only';
import { halfChanged } from '@/lib/cluster/observe/active-run';
import { recordedLayout } from '@/lib/cluster/observe/recorded';
import { credible } from '@/lib/core/time/clock';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import { activeRuns } from '@/lib/runs/active-runs';
import { footprintSince } from '@/lib/runs/footprint';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';

/** After a start or an election, the nodes have yet to report their chunks. */
export const SETTLE_MS = 30_000;

export interface InRun {
  /** The aliases of the nodes that are between two states. */
  nodes: string[];
  /** The layout may not be the one that Deck has recorded, so no result would mean anything. */
  isAll: boolean;
  /** A controller or a standalone server is among the nodes. */
  hasMetadata: boolean;
  /** Some have been stopping or starting, rather than staying down. */
  isMoving: boolean;
  /** A run has started nodes, and checks itself whether they have their data. */
  hasStarted: boolean;
}

export interface ProbeOptions {
  /** The probe relies on nothing that it remembers. */
  full: boolean;
  /** Returns what runs have been changing since the probe began. */
  inRun?(): Promise<InRun | undefined>;
}

const ALL: InRun = { nodes: [], isAll: true, hasMetadata: true, isMoving: true, hasStarted: true };

/** Returns what runs have been changing since a moment. Undefined if no run has been active. */
export async function changedSince(clusterId: string, since: Date): Promise<InRun | undefined> {
  const runs = await activeRuns(clusterId);
  // The end of a run brings a full round.
  const ended = {
    clusterId,
    lane: { in: ['exclusive', 'urgent'] },
    endedAt: { gte: since, lte: new Date() },
  };
  if ((await db().run.count({ where: ended })) > 0) return ALL;
  if (runs.length === 0) return undefined;
  const layout = await recordedLayout(clusterId);
  const nodes: string[] = [];
  let isMoving = false;
  let hasStarted = false;
  for (const { plan, steps } of runs) {
    const footprint = plan && footprintSince(plan, steps, since);
    if (!plan || !footprint || footprint.isUnrecorded) return ALL;
    nodes.push(...footprint.away, ...footprint.absent, ...halfChanged(layout, footprint));
    const begun = new Map(
      steps.flatMap((step) => (step.attempt > 0 ? [[step.key, step.endedAt] as const] : [])),
    );
    for (const step of planSteps(plan).filter(({ key }) => begun.has(key))) {
      const { stops, starts, awaits } = effectsOf(step);
      const isRecent = credible(begun.get(step.key) ?? since) > since.getTime() - SETTLE_MS;
      isMoving ||= isRecent && [...stops, ...starts, ...awaits].length > 0;
      hasStarted ||= starts.length > 0;
    }
  }
  const own = layout.nodes.filter(({ alias }) => nodes.includes(alias));
  return {
    nodes: own.map(({ alias }) => alias),
    isAll: false,
    hasMetadata: own.some(holdsMetadata),
    isMoving,
    hasStarted,
  };
}

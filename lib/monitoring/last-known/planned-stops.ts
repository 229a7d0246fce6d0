import 'server-only';
import { z } from 'zod';
import { noteSkipped } from '@/lib/cluster/rollout/note-skipped';
import { lastSteps, plannedNodes } from '@/lib/cluster/rollout/plan-effects';
import { singleton } from '@/lib/core/singleton';
import { credible } from '@/lib/core/time/clock';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { stepStates } from '@/lib/runs/active-runs';
import { stepsOf } from '@/lib/runs/find-steps';
import { footprintOf, footprintSince } from '@/lib/runs/footprint';
import { getRunPlan } from '@/lib/runs/queries';
import { activeStatuses } from '@/lib/runs/transitions';

/** When (ms) each node was stopped on purpose: by cluster, then by alias. */
const Stopped = z.record(z.string(), z.record(z.string(), z.number()));
type Stopped = z.infer<typeof Stopped>;

const RECENT_MS = 2000;
const key = 'alerts-stopped-on-purpose';

interface Expectations {
  stopped: Stopped;
  /** By cluster, then by alias: the run that last explained a node's absence, and until when. */
  busy: Map<string, Map<string, { runId: string; until: number }>>;
  /** When this process started monitoring. */
  began: number;
}

/** Grace period after a run has brought a node back: two polls, but at least this long. */
const leastGraceMs = 15_000;
const graceOf = (intervalMs: number) => Math.max(leastGraceMs, 2 * intervalMs);

const memory = () =>
  singleton(
    'alert-expectations',
    (): Expectations => ({
      stopped: {},
      busy: new Map(),
      began: Date.now(),
    }),
  );

async function save(): Promise<void> {
  const value = structuredClone(memory().stopped);
  await writeSetting(db(), key, value);
}

/** Loads, after a restart, the nodes that were stopped on purpose or belong to active runs. */
export async function loadExpectations(): Promise<void> {
  const row = await db().setting.findUnique({ where: { key } });
  const clusters = new Set((await db().cluster.findMany({ select: { id: true } })).map(({ id }) => id));
  const stored = Stopped.catch({}).parse(row?.value ?? {});
  memory().stopped = Object.fromEntries(Object.entries(stored).filter(([id]) => clusters.has(id)));
  const active = await db().run.findMany({ where: { status: { in: activeStatuses } }, select: { id: true } });
  for (const { id } of active) await noteRun(id, Date.now());
}

/**
 * Tracks a run. The nodes that it is working on are not evaluated. Nodes that it leaves stopped count as stopped
 * on purpose.
 */
export async function noteRun(runId: string, now: number): Promise<void> {
  const run = await db().run.findUnique({
    where: { id: runId },
    select: { clusterId: true, status: true, steps: stepStates },
  });
  if (!run) return;
  const begun = new Set(run.steps.filter(({ status }) => status !== 'pending').map((step) => step.key));
  const plan = await getRunPlan(runId);
  const { stopped, started } = plannedNodes(plan, (step) => begun.has(step));
  const isActive = activeStatuses.includes(run.status as (typeof activeStatuses)[number]);
  const away = isActive ? footprintOf(plan, run.steps).away : [];
  const reached = lastSteps(plan, (step) => begun.has(step));
  // Several steps can pass between two calls.
  const recent = footprintSince(plan, run.steps, new Date(now - RECENT_MS)).away;
  noteAway(run.clusterId, runId, { away, recent }, now);
  // The run was meant for the nodes of a skipped host too.
  for (const { key, args } of stepsOf(plan, noteSkipped)) {
    const aliases = args.hosts.flatMap(({ input }) => (input.aliases as string[] | undefined) ?? []);
    if (args.operation === 'start') started.push(...aliases);
    if (args.operation === 'stop' && begun.has(key)) stopped.push(...aliases);
  }
  // A node that a user has stopped stays excused until the run gets to it.
  const due = started.filter((alias) => !isActive || reached.has(alias));
  if (begun.size > 0 && remember(run.clusterId, stopped, due, now)) await save();
}

function noteAway(
  clusterId: string,
  runId: string,
  nodes: Record<'away' | 'recent', string[]>,
  now: number,
): void {
  const busy = memory().busy.get(clusterId) ?? new Map();
  memory().busy.set(clusterId, busy);
  for (const work of busy.values()) if (work.runId === runId) work.until = Math.min(work.until, now);
  for (const alias of nodes.recent)
    if (busy.get(alias)?.until !== Number.POSITIVE_INFINITY) busy.set(alias, { runId, until: now });
  for (const alias of nodes.away) busy.set(alias, { runId, until: Number.POSITIVE_INFINITY });
}

/** Returns whether anything changed. */
function remember(clusterId: string, stopped: string[], started: string[], now: number): boolean {
  const before = memory().stopped[clusterId] ?? {};
  const kept = Object.entries(before).filter(([alias]) => !started.includes(alias));
  const added = stopped.filter((alias) => !(alias in before)).map((alias) => [alias, now] as const);
  if (added.length === 0 && kept.length === Object.keys(before).length) return false;
  memory().stopped[clusterId] = Object.fromEntries([...kept, ...added]);
  return true;
}

function worksOn(clusterId: string, now: number, graceMs: number): ReadonlySet<string> {
  const busy = [...(memory().busy.get(clusterId) ?? [])];
  const isOver = (until: number): boolean => Number.isFinite(until) && Math.abs(now - until) > graceMs;
  return new Set(busy.flatMap(([alias, { until }]) => (isOver(until) ? [] : alias)));
}

/** Clears a node's "stopped on purpose" mark once it runs again, or if it never stopped. */
export async function noteSeenRunning(status: ClusterStatus, now: number): Promise<void> {
  const { clusterId, nodes } = status;
  const graceMs = graceOf(status.intervalMs);
  const { stopped, busy, began } = memory();
  const before = stopped[clusterId];
  if (!before) return;
  const working = worksOn(clusterId, now, graceMs);
  const idleSince = (alias: string): number => credible(busy.get(clusterId)?.get(alias)?.until ?? began, now);
  const running = nodes.filter(
    ({ alias, health, since }) =>
      health === 'running' &&
      !working.has(alias) &&
      (since > (before[alias] ?? Number.MAX_SAFE_INTEGER) || now - idleSince(alias) > 4 * graceMs),
  );
  const aliases = running.map(({ alias }) => alias);
  if (running.length > 0 && remember(clusterId, [], aliases, now)) await save();
}

/** Returns the nodes that a run is working on and those stopped on purpose. `intervalMs` is the polling interval. */
export function expectations(
  clusterId: string,
  now: number,
  intervalMs: number,
): { busy: ReadonlySet<string>; stopped: ReadonlySet<string> } {
  const stopped = new Set(Object.keys(memory().stopped[clusterId] ?? {}));
  return { busy: worksOn(clusterId, now, graceOf(intervalMs)), stopped };
}

export const stopTimes = (clusterId: string): [alias: string, at: number][] =>
  Object.entries(memory().stopped[clusterId] ?? {});

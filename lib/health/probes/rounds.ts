// Probes every cluster once per round.
import 'server-only';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { type ProbeName, type ProbeOutcome, probeResults } from '@/lib/monitoring/probes/results';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { changedSince, type InRun, type ProbeOptions } from './during-runs';
import { withoutMaintenance } from './maintenance';
import { probeReadiness } from './readiness';
import { withRemovedNodes } from './removed-nodes';
import { probeTables } from './tables/probe';

const TICK_MS = 5000;
const RETRY_MS = 15_000;

type Probe = (clusterId: string, options: ProbeOptions) => Promise<ProbeOutcome>;

const PROBES: Record<ProbeName, Probe> = {
  readiness: (id, options) => withRemovedNodes(id, probeReadiness(id, options)),
  tables: probeTables,
};

/** Grows with the fleet, which bounds the CPU time. At 50 hosts, a problem still shows within two minutes. */
export const roundMs = (hosts: number): number => Math.max(60_000, hosts * 2100);

const state = () =>
  singleton('probe-rounds', () => ({
    everyMs: roundMs(0),
    inTurn: keyedMutex(),
    beganAt: new Map<string, number>(),
    running: new Set<string>(),
    /** The probes that were due again while they ran, and whether in full. */
    again: new Map<string, boolean>(),
    urgent: new Set<string>(),
    afterRun: new Set<string>(),
  }));

/** Without a controller, a query says nothing. While a node comes or goes, only its success does. */
function isUsable(name: ProbeName, inRun: InRun | undefined, hasNewProblem = false): boolean {
  if (!inRun) return true;
  return !inRun.isAll && (name !== 'tables' || !(inRun.hasMetadata || (hasNewProblem && inRun.isMoving)));
}

/** Returns whether it kept a result. */
async function probeOnce(
  name: ProbeName,
  clusterId: string,
  full: boolean,
  isAsked: boolean,
): Promise<boolean> {
  const began = new Date();
  const inRun = (): Promise<InRun | undefined> => changedSince(clusterId, began);
  const isQuiet = isUsable(name, await inRun());
  if (!isQuiet && !isAsked) return false;
  // A full probe would count the errors of a node that is just starting.
  const outcome = await PROBES[name](clusterId, { full: full && isQuiet, inRun }).catch(
    (error: unknown): ProbeOutcome => {
      if (!isAppError(error)) noteFault(error);
      return { problems: [], gaps: [{ subject: '', why: toAppError(error).text }] };
    },
  );
  const kept = withoutMaintenance(outcome, await hostsInMaintenance(clusterId));
  const known = probeResults(clusterId)[name]?.problems.map(({ rule }) => rule) ?? [];
  const hasNewProblem = kept.problems.some(({ rule }) => !known.includes(rule));
  const hasPassed = isAsked && !hasNewProblem && kept.gaps.length === 0;
  if (!hasPassed && !(isQuiet && isUsable(name, await inRun(), hasNewProblem))) return false;
  probeResults(clusterId)[name] = { ...outcome, ...kept, at: Date.now(), everyMs: state().everyMs };
  return true;
}

/** Runs one probe and keeps its result, unless a run has made it meaningless. With `isAsked`, it tries in any case. */
export function runProbe(name: ProbeName, clusterId: string, full: boolean, isAsked = false): Promise<void> {
  return state().inTurn(`${name} ${clusterId}`, async () => {
    const isKept = await probeOnce(name, clusterId, full, isAsked);
    // The run may be between two rounds in a moment.
    if (!isKept) state().beganAt.set(clusterId, performance.now() - state().everyMs + RETRY_MS);
    const sightings = sightingsOf(clusterId);
    // An attempt that proved nothing outdates the last result at once.
    const skippedAt = isAsked ? 0 : (sightings.tablesSkippedAt ?? Date.now());
    if (name === 'tables') sightings.tablesSkippedAt = isKept ? undefined : skippedAt;
  });
}

/** Gives a cluster its turn before the others. */
export function probeAgain(clusterId: string): void {
  state().beganAt.delete(clusterId);
  state().urgent.add(clusterId);
}

/** Schedules a full check of a cluster before the others. */
export function probeSoon(clusterId: string): void {
  probeAgain(clusterId);
  state().afterRun.add(clusterId);
}

async function turn(clusterId: string): Promise<void> {
  const { beganAt, running, again, urgent, afterRun } = state();
  const isUrgent = urgent.delete(clusterId);
  beganAt.set(clusterId, performance.now());
  const probe = async (name: ProbeName, full: boolean): Promise<void> => {
    // A hung disk delays one probe of one cluster, and nothing else.
    const key = `${name} ${clusterId}`;
    if (running.has(key)) {
      if (isUrgent) again.set(key, again.get(key) || full);
      return;
    }
    running.add(key);
    await runProbe(name, clusterId, full).catch(noteFault);
    running.delete(key);
    const inFull = again.get(key) ?? false;
    if (again.delete(key)) await probe(name, inFull);
  };
  const full = afterRun.delete(clusterId);
  await Promise.all((Object.keys(PROBES) as ProbeName[]).map((name) => probe(name, full)));
}

const hostCount = sharedValue('deployed-host-count', () =>
  db().clusterHost.count({ where: { cluster: { deployedAt: { not: null } } } }),
);

export function startProbes(clusterIds: () => string[]): void {
  const last = (id: string): number => state().beganAt.get(id) ?? (state().urgent.has(id) ? -2e15 : -1e15);
  /** Turns that may begin now. They are spread over the round. */
  let turns = 0;
  startJob({
    // The label under which it is published. The probes also learn where the data is.
    name: 'data-locations',
    title: { en: 'Check that nodes can serve, write and restart', zh: '检查节点能否读写和重启' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    async run(round) {
      const all = clusterIds();
      const everyMs = roundMs(await hostCount());
      state().everyMs = everyMs;
      const perTick = (all.length * TICK_MS) / everyMs;
      turns = Math.min(turns + Math.max(perTick, everyMs > roundMs(0) ? 0 : 1), perTick + 1);
      const due = all
        .filter((id) => performance.now() - last(id) >= everyMs - TICK_MS / 2)
        .sort((a, b) => last(a) - last(b))
        .slice(0, Math.floor(turns));
      turns -= due.length;
      await Promise.all(due.map((id) => round.waitBriefly(turn(id))));
    },
  });
}

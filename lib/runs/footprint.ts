// What a run is changing at one moment. It follows from the plan's effects and the steps so far. Pure.
import { dequal } from 'dequal';
import { credible } from '@/lib/core/time/clock';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { effectsOf, traitsOf, withPlanTime } from './registry';
import { isDone } from './transitions';

export interface StepState {
  key: string;
  status: string;
  attempt: number;
  startedAt?: Date | null;
  endedAt?: Date | null;
}

export interface Footprint {
  /** The nodes whose absence the run explains: it is stopping them, has stopped them or is about to start them. */
  away: string[];
  /** The nodes that it has taken down and is yet to bring back. */
  out: string[];
  /** Those, and the nodes that it leaves stopped. */
  absent: string[];
  /** The nodes that nothing else may start. */
  held: string[];
  /** The ids of the hosts whose binaries, configuration or data are half changed. */
  hostIds: string[];
  /** The cluster as a whole differs from Deck's records. */
  isUnrecorded: boolean;
  /** It has no node down and nothing half changed, so it can wait here for any length of time. */
  isSteady: boolean;
}

type Progress = 'ahead' | 'begun' | 'done';

const OTHER_TIME = new Date(0).toISOString();

export const isPausable = (step: PlanStep): boolean => traitsOf(step).pausableAfterMs !== undefined;

/** Returns whether a plan has work that grows with the data. */
export const isLong = (plan: Plan): boolean => planSteps(plan).some(isPausable);

export function takesDown(step: PlanStep): boolean {
  const { stops, holds } = effectsOf(step);
  return stops.length > 0 || holds;
}

/** A resume makes steps pending again. Of those, only the ones that run next can have left something half done. */
function progressOf({ stages }: Plan, states: StepState[]): Map<PlanStep, Progress> {
  const byKey = new Map(states.map((state) => [state.key, state]));
  const progress = new Map<PlanStep, Progress>();
  let isNext = true;
  for (const { steps, parallelism } of stages) {
    for (const step of steps) {
      const { status = 'pending', attempt = 0 } = byKey.get(step.key) ?? {};
      const isIdle = status === 'pending' || status === 'cancelled';
      progress.set(step, isDone(status) ? 'done' : !isIdle || (isNext && attempt > 0) ? 'begun' : 'ahead');
      if (parallelism === 1 && !isDone(status)) isNext = false;
    }
    if (steps.some((step) => progress.get(step) !== 'done')) isNext = false;
  }
  return progress;
}

/** Returns the nodes that the first step and those after it stop in one go. An agent can take its nodes down with it. */
function stoppedTogether(steps: PlanStep[]): string[] {
  const end = steps.findIndex(
    (step, at) => at > 0 && (isPausable(step) || effectsOf(step).starts.length > 0),
  );
  return steps.slice(0, end < 0 ? undefined : end).flatMap((step) => effectsOf(step).stops);
}

function nextEffect(later: PlanStep[], alias: string): 'stops' | 'starts' | 'awaits' | undefined {
  for (const effects of later.map(effectsOf)) {
    const found = (['stops', 'starts', 'awaits'] as const).find((name) => effects[name].includes(alias));
    if (found) return found;
  }
}

/** `coming`: the run starts it without having stopped it. `gone`: the run leaves it stopped. */
type Absence = 'out' | 'coming' | 'gone' | 'back';

function absencesOf(steps: PlanStep[], progress: Map<PlanStep, Progress>): Map<string, Absence> {
  const nodes = new Map<string, Absence>();
  for (const [at, step] of steps.entries()) {
    if (progress.get(step) === 'ahead') continue;
    const { stops, starts, joins, awaits } = effectsOf(step);
    if (takesDown(step)) for (const alias of stoppedTogether(steps.slice(at))) nodes.set(alias, 'out');
    for (const alias of starts) nodes.set(alias, 'out');
    for (const alias of joins) nodes.set(alias, 'coming');
    if (progress.get(step) !== 'done') continue;
    const later = steps.slice(at + 1);
    for (const alias of stops)
      if (!later.some((each) => [...effectsOf(each).stops, ...effectsOf(each).starts].includes(alias)))
        nodes.set(alias, 'gone');
    for (const alias of [...starts, ...awaits])
      if (nextEffect(later, alias) !== 'awaits' && (starts.includes(alias) || nodes.has(alias)))
        nodes.set(alias, 'back');
  }
  return nodes;
}

/** Returns the nodes that the plan starts without stopping them first. With `soon`, no long step may come before. */
function firstStarts(steps: PlanStep[], progress: Map<PlanStep, Progress>, soon: boolean): string[] {
  const end = soon ? steps.findIndex((step) => isPausable(step) && progress.get(step) !== 'done') : -1;
  const stopped = new Set<string>();
  return steps.slice(0, end < 0 ? undefined : end).flatMap((step) => {
    const { stops, starts } = effectsOf(step);
    for (const alias of stops) stopped.add(alias);
    return progress.get(step) === 'ahead' ? starts.filter((alias) => !stopped.has(alias)) : [];
  });
}

/** A move of a directory concerns only its own node, which is stopped for it. */
function hostsChangedBy(step: PlanStep): string[] {
  const { puts, replaces, installs, empties, user } = effectsOf(step);
  const own = [replaces, installs, empties].flat().length > 0 || user ? [step.hostId] : [];
  return [...own, ...puts.map(({ hostId = step.hostId }) => hostId)].flatMap((id) => id ?? []);
}

/**
 * Returns the nodes that must restart to load a change. A start before the change would be mistaken for that restart.
 */
function awaitingChange(steps: PlanStep[], progress: Map<PlanStep, Progress>): string[] {
  const at = steps.findIndex((step) => effectsOf(step).commits && progress.get(step) !== 'done');
  return (at < 0 ? [] : steps.slice(at))
    .filter((step) => takesDown(step) && !dequal(withPlanTime(step, OTHER_TIME).args, step.args))
    .flatMap((step) => effectsOf(step).stops);
}

export function footprintOf(plan: Plan, states: StepState[]): Footprint {
  const steps = planSteps(plan);
  const progress = progressOf(plan, states);
  const nodes = absencesOf(steps, progress);
  const having = (...wanted: Absence[]): string[] =>
    [...nodes].flatMap(([alias, absence]) => (wanted.includes(absence) ? alias : []));
  const out = having('out');
  const halfChanged = new Set<string>();
  const refilled: string[] = [];
  let isUnrecorded = false;
  for (const [at, step] of steps.entries()) {
    if (progress.get(step) === 'ahead') continue;
    const { stops, starts, joins, saves, rewinds, holds, reinstalls } = effectsOf(step);
    const commit = steps.find((each, index) => index > at && effectsOf(each).commits);
    const isUncommitted = commit !== undefined && progress.get(commit) !== 'done';
    const isOpen = isUncommitted || progress.get(step) !== 'done';
    const changesMembers =
      starts.length + joins.length > 0 || stops.some((each) => nodes.get(each) === 'gone');
    if ((isOpen && (saves.length > 0 || rewinds)) || (isUncommitted && changesMembers)) isUnrecorded = true;
    if (isOpen) for (const id of hostsChangedBy(step)) halfChanged.add(id);
    if (!step.hostId) continue;
    if (holds && stoppedTogether(steps.slice(at)).some((alias) => out.includes(alias)))
      halfChanged.add(step.hostId);
    if (reinstalls.length > 0) refilled.push(step.hostId);
  }
  const away = isUnrecorded ? [...nodes.keys()] : having('out', 'coming');
  const distinct = (...lists: string[][]): string[] => [...new Set(lists.flat())];
  return {
    away: distinct(away, firstStarts(steps, progress, true)),
    out,
    absent: having('out', 'gone'),
    held: distinct(
      away,
      having('gone'),
      firstStarts(steps, progress, false),
      awaitingChange(steps, progress),
    ),
    hostIds: distinct([...halfChanged], refilled),
    isUnrecorded,
    // The files of a host that has yet to join concern no running node.
    isSteady: out.length === 0 && !isUnrecorded && (halfChanged.size === 0 || nodes.size === 0),
  };
}

/** Like `footprintOf`, for everything that the run has been changing from a moment until now. */
export const footprintSince = (plan: Plan, states: StepState[], since: Date): Footprint =>
  footprintOf(
    plan,
    states.map((state) =>
      isDone(state.status) && state.endedAt && credible(state.endedAt) >= +since
        ? { ...state, status: 'running' }
        : state,
    ),
  );

/** Returns the footprint that the run will have when it gets to a step. */
export function footprintBefore(plan: Plan, step: PlanStep): Footprint {
  const steps = planSteps(plan);
  const earlier = steps.slice(0, steps.indexOf(step));
  return footprintOf(
    plan,
    earlier.map(({ key }) => ({ key, status: 'succeeded', attempt: 1 })),
  );
}

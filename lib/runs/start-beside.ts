// A start can run beside a long run (docs/adr/080-long-runs.md). They take turns at stopping and starting nodes.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { progressReporter } from '@/lib/core/async/progress';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { joiningKinds } from '@/lib/state/operation-table';
import type { Plan } from './plan';
import { planSteps } from './plan-schema';
import { effectsOf } from './registry';
import { stored } from './retry-write';
import { activeStatuses } from './transitions';

const ASK_EVERY_MS = 250;

interface Turns {
  /** The number of the long run's steps that are stopping or starting nodes. */
  steps: number;
  isStarting: boolean;
  /** The nodes of the starts that have run beside it, until the long run has read them. */
  started: Set<string>;
}

interface Waiter {
  clusterId: string;
  signal: AbortSignal;
  log(text: Text): void;
}

function turnsOf(clusterId: string): Turns {
  const all = singleton('run-turns', () => new Map<string, Turns>());
  const turns = all.get(clusterId) ?? { steps: 0, isStarting: false, started: new Set() };
  all.set(clusterId, turns);
  return turns;
}

/** Returns whether it had to wait. The other run has deadlines of its own, so this wait counts as progress. */
async function until(
  { signal, log }: Waiter,
  isFree: () => boolean | Promise<boolean>,
  why: Text,
): Promise<boolean> {
  if (await isFree()) return false;
  log(why);
  do {
    await sleep(ASK_EVERY_MS);
    progressReporter()();
  } while (!signal.aborted && !(await isFree()));
  return true;
}

const FOR_START: Text = {
  en: 'waiting for another run to finish starting nodes',
  zh: '等待另一个任务完成节点启动',
};

/** The query condition for the start that runs, or waits to run, beside this run. */
export const startBeside = (runId: string) => ({
  id: { not: runId },
  kind: { in: joiningKinds },
  status: { in: activeStatuses },
});

/** Waits until no start runs beside a long run, or until the signal aborts. */
export async function awaitStartBeside(runId: string, waiter: Waiter): Promise<void> {
  const where = { clusterId: waiter.clusterId, ...startBeside(runId) };
  await until(waiter, async () => (await stored(() => db().run.count({ where }))) === 0, FOR_START);
}

/** Runs a long run's stop or start of nodes, while no start runs. `work` learns whether one has run meanwhile. */
export async function inLongRunsTurn<T>(
  waiter: Waiter,
  work: (hasWaited: boolean) => Promise<T>,
): Promise<T> {
  const turns = turnsOf(waiter.clusterId);
  const take = (): boolean => !turns.isStarting && ++turns.steps > 0;
  let isTaken = false;
  const hasWaited = await until(waiter, () => (isTaken = take()), FOR_START);
  try {
    waiter.signal.throwIfAborted();
    return await work(hasWaited);
  } finally {
    if (isTaken) turns.steps--;
  }
}

/** Runs a whole start, once no other run is stopping or starting nodes. After an abort, `work` runs only to end it. */
export async function inStartsTurn<T>(waiter: Waiter, plan: Plan, work: () => Promise<T>): Promise<T> {
  const turns = turnsOf(waiter.clusterId);
  await until(waiter, () => (turns.isStarting = turns.steps === 0), {
    en: 'waiting for another run to finish stopping or starting nodes',
    zh: '等待另一个任务完成节点的启停',
  });
  try {
    for (const step of planSteps(plan)) for (const alias of effectsOf(step).starts) turns.started.add(alias);
    return await work();
  } finally {
    turns.isStarting = false;
  }
}

/** Returns the nodes of the starts since the last call. Their new processes are no sign of a crash. */
export function takeStartedBeside(clusterId: string): string[] {
  const { started, isStarting } = turnsOf(clusterId);
  const aliases = [...started];
  if (!isStarting) started.clear();
  return aliases;
}

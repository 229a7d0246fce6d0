// A cluster's active runs with their progress. There are two while a start runs beside a long run.
import 'server-only';
import { db, type Tx } from '@/lib/platform/db/client';
import type { StepState } from './footprint';
import { livePlans } from './live';
import type { Plan } from './plan';
import { readablePlan } from './stored-plan';
import { activeStatuses } from './transitions';

export interface ActiveRun {
  id: string;
  kind: string;
  lane: string;
  /** Absent if the stored plan is damaged. */
  plan: Plan | undefined;
  steps: StepState[];
}

export const stepStates = {
  select: { key: true, status: true, attempt: true, startedAt: true, endedAt: true },
};

export const stepStatesOf = (runId: string): Promise<StepState[]> =>
  db().runStep.findMany({ where: { runId }, ...stepStates });

/** Returns the active runs in these lanes, the urgent one first. */
export async function activeRuns(
  clusterId: string,
  lanes: string[] = ['exclusive', 'urgent'],
  tx: Tx = db(),
): Promise<ActiveRun[]> {
  const runs = await tx.run.findMany({
    where: { clusterId, status: { in: activeStatuses }, lane: { in: lanes } },
    orderBy: { lane: 'desc' },
    select: { id: true, kind: true, lane: true, steps: stepStates },
  });
  const planOf = async (id: string): Promise<Plan | undefined> =>
    livePlans().get(id) ?? readablePlan(await tx.run.findUnique({ where: { id }, select: { plan: true } }));
  return Promise.all(runs.map(async (run) => ({ ...run, plan: await planOf(run.id) })));
}

import 'server-only';
import { db } from '@/lib/platform/db/client';
import { isAbandoned } from '@/lib/runs/abandon';
import { footprintOf } from '@/lib/runs/footprint';
import { planSteps } from '@/lib/runs/plan-schema';
import { isResumable } from '@/lib/runs/resumable';
import { readablePlan, storedHeading } from '@/lib/runs/stored-plan';
import { isDone, resumableStatuses } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import type { RunKind } from '@/lib/state/operation-table';
import { hostsToStart } from '@/lib/state/refusals/holds';
import type { ClusterState, OperationRequest, StoppedRun, Unfinished } from '@/lib/state/types';
import { requestOf, scopeOfSteps } from './planned';

export const isStopped = (status: string): status is StoppedRun['status'] =>
  resumableStatuses.some((each) => each === status);

/** Returns a run's title, and what resuming it would take. A damaged plan only keeps it from being resumed. */
export async function describeRun(
  { hosts }: ClusterState,
  id: string,
): Promise<Pick<Unfinished, 'title' | 'run'>> {
  const row = await db().run.findUnique({
    where: { id },
    include: { steps: { select: { key: true, status: true, attempt: true } } },
  });
  const { title } = storedHeading(row ?? { plan: undefined });
  if (!row || !isStopped(row.status)) return { title };
  const errorCode = (row.error as unknown as RunError | null)?.code;
  const status = isAbandoned(row) ? 'cancelled' : row.status;
  const known = { id, kind: row.kind as RunKind, status, ...(errorCode && { errorCode }) };
  const plan = readablePlan(row);
  if (!plan) return { title, run: { ...known, resumable: false, needsHosts: [] } };
  const done = new Set(row.steps.flatMap(({ key, status }) => (isDone(status) ? key : [])));
  const pending = planSteps(plan).filter(({ key }) => !done.has(key));
  const request = requestOf(hosts, plan);
  return {
    title,
    run: {
      ...known,
      resumable: await isResumable(row),
      needsHosts: scopeOfSteps(hosts, pending).hosts,
      startsOn: hostsToStart(request, request.planned),
      out: footprintOf(plan, row.steps).out,
    },
  };
}

/** Returns the request that does the rest of a paused rolling restart. Of other runs, only their operation can tell. */
export async function restOfRestart(
  { hosts, nodes }: ClusterState,
  run: StoppedRun | undefined,
): Promise<OperationRequest | undefined> {
  if (run?.kind !== 'rolling-restart' || run.status !== 'paused') return undefined;
  const { plan, steps } = await db().run.findUniqueOrThrow({
    where: { id: run.id },
    include: { steps: true },
  });
  const done = new Set(steps.flatMap(({ key, status }) => (isDone(status) ? key : [])));
  const pending = planSteps(readablePlan({ plan }) ?? { stages: [] }).filter(({ key }) => !done.has(key));
  const { stops = [] } = scopeOfSteps(hosts, pending);
  const aliases = nodes.flatMap(({ alias }) => (stops.includes(alias) ? alias : []));
  return aliases.length > 0 ? { operation: run.kind, input: { aliases } } : undefined;
}

import 'server-only';
import { declarationOf } from '@/lib/runs/declaration';
import { getRunPlan } from '@/lib/runs/queries';
import type { RunResult } from '@/lib/runs/result';
import type { RunSummary } from '@/lib/runs/view';

/** Returns the result of a run that succeeded, from what it stored. Only a drop's result asks a host, for the manifests of restore points. */
export async function resultOfRun({
  id,
  kind,
  clusterId,
  status,
}: Pick<RunSummary, 'id' | 'kind' | 'clusterId' | 'status'>): Promise<RunResult | undefined> {
  const declared = declarationOf(kind);
  if (status !== 'succeeded' || !declared) return undefined;
  const { describe, ...plain } = declared.result;
  return { ...plain, ...(await describe?.({ id, clusterId, plan: await getRunPlan(id) })) };
}

import 'server-only';
import { db } from '@/lib/platform/db/client';
import { parsePlan, planSteps } from '@/lib/runs/plan-schema';
import { AddNodesArgs } from '../nodes/args';

/** Returns whether a run adds data nodes to its cluster. */
export async function addsDataNodes(runId: string): Promise<boolean> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { plan: true } });
  const steps = run ? planSteps(parsePlan(run.plan)).filter(({ action }) => action === 'add-nodes') : [];
  return steps.some(({ args }) =>
    AddNodesArgs.safeParse(args).data?.nodes.some(({ role }) => role === 'datanode'),
  );
}

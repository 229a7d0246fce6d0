import 'server-only';
import { addNodes } from '@/lib/operations/nodes/add-nodes';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { storedPlan } from '@/lib/runs/stored-plan';

/** Returns whether a run adds data nodes to its cluster. */
export async function addsDataNodes(runId: string): Promise<boolean> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { plan: true } });
  const steps = run ? stepsOf(storedPlan(run), addNodes, { skipInvalid: true }) : [];
  return steps.some(({ args }) => args.nodes.some(({ role }) => role === 'datanode'));
}

import type { NewProgramsArgs } from '@/lib/cluster/installations/args';
import { startedSince } from '@/lib/cluster/installations/process/restart-check';
import { type Running, runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { hostOf } from '@/lib/cluster/installations/remote';
import { isReplaced } from '@/lib/cluster/installations/replacement-state';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import type { ActionContext } from '@/lib/runs/action';
import type { RoundArgs } from './args';

/** Returns the nodes whose processes are running. */
export async function runningOf(ctx: ActionContext, nodes: NodeArgs[]): Promise<Running[]> {
  const found = [...groupBy(nodes, ({ hostId, dir }) => `${hostId} ${dir}`).values()].map(async (own) =>
    runningNodes(await hostOf(ctx, own[0].hostId), [{ ...own[0], nodes: own }]),
  );
  return (await Promise.all(found)).flat();
}

/** Returns the nodes that still have to stop: running, and not yet restarted in this round. */
export async function nodesStillToStop(
  ctx: ActionContext,
  nodes: NodeArgs[],
  round?: RoundArgs,
): Promise<Running[]> {
  const { since, programs } = round ?? {};
  const running = await runningOf(ctx, nodes);
  if (running.length > 0 && programs && (await allReplaced(ctx, programs))) return [];
  return since ? running.filter(({ process }) => !startedSince(process, since)) : running;
}

async function allReplaced(ctx: ActionContext, programs: NewProgramsArgs[]): Promise<boolean> {
  const remote = await hostOf(ctx);
  for (const each of programs) if (!(await isReplaced(remote, each))) return false;
  return true;
}

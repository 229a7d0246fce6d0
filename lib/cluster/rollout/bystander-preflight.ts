import { bystanderFindings, bystandersOf } from '@/lib/cluster/installations/launch/bystanders';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { oneOfEach } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/finding';
import type { PreflightContext } from '@/lib/runs/action';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { nodesOfSteps } from './plan-position';

/** Reports the processes that use the installations of these nodes without being nodes of the cluster. */
export async function bystanderPreflight(ctx: PreflightContext, nodes: NodeArgs[]): Promise<Finding[]> {
  const steps = planSteps(ctx.plan);
  const acting = steps.filter((step) => [...effectsOf(step).stops, ...effectsOf(step).starts].length > 0);
  const known = [...(await launchStore().nodes(ctx.clusterId)), ...nodesOfSteps(acting)];
  const found = oneOfEach(nodes.filter(({ project }) => !project)).map(async (at) => {
    const here = steps.filter(({ hostId }) => hostId === at.hostId);
    const use = {
      replacesBinaries: here.some((step) => effectsOf(step).replaces.includes(at.dir)),
      holds: here.some((step) => effectsOf(step).holds && step.args.dir === at.dir),
    };
    // A run that has started needs only the blockers.
    if (ctx.runId && !use.replacesBinaries && !use.holds) return [];
    const own = known.filter(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);
    return bystanderFindings(at, await bystandersOf(await hostOf(ctx, at.hostId), at, own), use);
  });
  return (await Promise.all(found)).flat();
}

// Deck has no record of a node's data while the node moves, so the `next-start` rule cannot protect that start.
import { distinctFindings } from '@/lib/core/findings/merge-findings';
import type { Hook } from '@/lib/runs/hooks';
import 'server-only';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { MountedDisk } from '@/lib/cluster/rollout/node-change-args';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import { changedDisks, requireDisks } from './move-disks';
import { moveNodeData, returnNode } from './move-node-data';

/** Disks of one host, and the keys of the steps that need them. */
interface NeededDisks {
  hostId: string | undefined;
  disks: MountedDisk[];
  keys: string[];
}

/** The old host's disks are needed for the copy. Those of the host that will run the node are needed from then on. */
function neededDisks(plan: Plan): NeededDisks[] {
  const all = planSteps(plan);
  const onwards = (first: PlanStep, alias: string, disks: MountedDisk[] = []): NeededDisks => ({
    hostId: first.hostId,
    disks,
    keys: all
      .slice(all.findIndex(({ key }) => key === first.key))
      .filter((step) => step.hostId === first.hostId || effectsOf(step).starts.includes(alias))
      .map(({ key }) => key),
  });
  const needed = [
    ...stepsOf(plan, moveNodeData).flatMap((step) => {
      const { alias, from, disks } = step.args;
      return [
        { hostId: from.hostId, disks: disks?.from ?? [], keys: [step.key] },
        onwards(step, alias, disks?.to),
      ];
    }),
    ...stepsOf(plan, returnNode).map((step) => onwards(step, step.args.alias, step.args.disks?.from)),
  ].filter(({ disks }) => disks.length > 0);
  if (needed.length === 0) return [];
  // All are also checked while the cluster still runs.
  const firstStops = plan.stages.find(({ steps }) => steps.some((step) => effectsOf(step).stops.length > 0));
  const early = firstStops?.steps.map(({ key }) => key) ?? [];
  return needed.map((each) => ({ ...each, keys: [...early, ...each.keys] }));
}

export const moveDisksRule: SafetyRule = {
  name: 'move-disks',
  async review(ctx) {
    const due = neededDisks(ctx.plan).filter(({ keys }) => ctx.pending.some(({ key }) => keys.includes(key)));
    const found = await Promise.all(
      due.map(async ({ hostId, disks }) => {
        // The other checks report a host that does not respond.
        const remote = await hostOf(ctx, hostId).catch(() => undefined);
        return remote ? changedDisks(remote, disks) : [];
      }),
    );
    return distinctFindings(found.flat());
  },
  hooks(plan) {
    const needed = neededDisks(plan);
    return {
      before(step) {
        const due = needed.filter(({ keys }) => keys.includes(step.key));
        if (due.length === 0) return [];
        const run: Hook = async (ctx) => {
          for (const { hostId, disks } of due) await requireDisks(await hostOf(ctx, hostId), disks);
          return undefined;
        };
        return [
          {
            title: { en: 'The moving nodes’ disks are still mounted.', zh: '待迁移节点的磁盘仍已挂载。' },
            run,
          },
        ];
      },
    };
  },
};

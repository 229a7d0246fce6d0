import { hostOf } from '@/lib/cluster/installations/remote';
import {
  hostsInMaintenance,
  maintenanceOf,
  setPhase,
  updateMaintenance,
} from '@/lib/cluster/records/maintenance';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import type { ActionContext } from '@/lib/runs/action';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import type { SafetyRule } from '@/lib/runs/rules';
import { nodesThat } from '@/lib/safety/next-start/affected-nodes';
import { unlock } from './lock';

export const startedOn = (plan: Plan, hostId: string): string[] =>
  planSteps(plan)
    .flatMap((step) => nodesThat(step, 'starts'))
    .flatMap((node) => (node.hostId === hostId ? node.alias : []));

async function beforeStart(ctx: ActionContext, step: PlanStep): Promise<undefined> {
  for (const { hostId } of await hostsInMaintenance(ctx.clusterId))
    for (const node of nodesThat(step, 'starts').filter((each) => each.hostId === hostId)) {
      await setPhase(ctx.clusterId, hostId, 'leaving');
      await unlock(await hostOf(ctx, hostId), node);
    }
}

async function afterRun({ clusterId }: ActionContext, plan: Plan): Promise<undefined> {
  for (const { hostId, phase } of (await probeNote(clusterId, 'maintenance')) ?? []) {
    if (phase === 'over') continue;
    const host = (await maintenanceOf(clusterId)).find((each) => each.hostId === hostId);
    const started = startedOn(plan, hostId);
    // The note of a host that was replaced must not apply if the host joins again. A destroy can be reverted.
    if (!host && !plan.kind.startsWith('destroy'))
      await updateMaintenance(clusterId, hostId, () => undefined);
    else if (host?.aliases.every((alias) => started.includes(alias)))
      await setPhase(clusterId, hostId, 'over');
  }
}

/** Any other run that the guard lets start a host's nodes, such as a rebuild, ends its maintenance. */
export const maintenanceRule: SafetyRule = {
  name: 'maintenance',
  hooks: (plan) =>
    plan.kind.startsWith('maintenance-')
      ? undefined
      : {
          before: (step) =>
            nodesThat(step, 'starts').length > 0
              ? [{ title: null, run: (ctx) => beforeStart(ctx, step) }]
              : [],
          after: { title: null, run: (ctx) => afterRun(ctx, plan) },
        },
};

import 'server-only';
import { askingOnce } from '@/lib/core/async/answers';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { reviewDeps } from './deps';
import type { PlanPreview, StageOutline } from './outline-view';
import type { Plan } from './plan';
import { previewPlan } from './preview';

/** Returns the stages of a plan as dialogs list them. */
export function outlineOf(plan: Plan): StageOutline[] {
  return plan.stages.map(({ key, title, steps }) => ({
    key,
    title,
    steps: steps.map((step) => ({
      key: step.key,
      title: step.title,
      ...(step.host ? { host: step.host } : {}),
    })),
  }));
}

/** Returns the dry run of a plan; changes nothing. */
export async function previewOf(clusterId: string, plan: Plan): Promise<PlanPreview> {
  const dryRun = await askingOnce(() =>
    sharingSessions(() => previewPlan({ clusterId, plan, deps: reviewDeps() })),
  );
  return { stages: outlineOf(plan), dryRun };
}

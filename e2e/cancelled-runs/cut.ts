import { allActions } from '@/lib/registry/actions';
import { registerOperations } from '@/lib/registry/register';
import type { Action, ActionContext } from '@/lib/runs/action';
import { cancelRun } from '@/lib/runs/cancel';
import { getRunView } from '@/lib/runs/queries';
import { registerAction } from '@/lib/runs/registry';
import { untilStopped } from '@/lib/testing/runs/plans';

const actor = { userName: 'anna' };

/** Cancels a run in a stage that is chosen beforehand. */
export class Cut {
  private stage: string | undefined;

  constructor() {
    registerOperations();
    for (const action of allActions) registerAction(this.wrap(action));
  }

  /** Cancels the next run that reaches this stage (`first` means its first stage), after a step finishes but before that is recorded. */
  arm(stage: string | undefined): void {
    this.stage = stage;
  }

  private wrap(action: Action<unknown>): Action<unknown> {
    const { check } = action;
    const apply = async (ctx: ActionContext, args: unknown) => {
      await action.apply(ctx, args);
      await this.at(ctx);
    };
    if (!check) return { ...action, apply };
    const checked = async (ctx: ActionContext, args: unknown) => {
      const state = await check.call(action, ctx, args);
      if (state === 'done') await this.at(ctx);
      return state;
    };
    return { ...action, check: checked, apply };
  }

  private async at({ runId, step, signal }: ActionContext): Promise<void> {
    if (!this.stage) return;
    const { stages } = await getRunView(runId);
    const stage = stages.find(({ steps }) => steps.some(({ key }) => key === step.key));
    if (this.stage !== 'first' && stage?.key !== this.stage) return;
    this.stage = undefined;
    await cancelRun({ runId, actor });
    await untilStopped(signal);
  }
}

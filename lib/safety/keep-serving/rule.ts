import type { Text } from '@/lib/core/text';
import type { ActionContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import 'server-only';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import { recheckBeforeStop, servedDowntimes } from './recheck';
import { noteStopping, restartStoppedNodes } from './restart-stopped';

const STILL_SERVE: Text = {
  en: 'The nodes that this stop relies on still serve.',
  zh: '此次停止所依赖的节点仍在提供服务。',
};

/** Keeps a run from turning another node's failure into an outage (docs/adr/063-data-safety.md). */
export const keepServingRule: SafetyRule = {
  name: 'keep-serving',
  hooks(plan) {
    const downtimes = servedDowntimes(plan);
    if (downtimes.length === 0) return undefined;
    return {
      atStop(step) {
        const downtime = downtimes.find(({ steps }) => steps.includes(step));
        if (!downtime) return [];
        const { gate, steps } = downtime;
        const run = async (ctx: ActionContext, done: PlanStep[]): Promise<void> => {
          // Outside a round, only the first stop is checked. Halting later would leave the stopped nodes down.
          if (!gate && steps.some((each) => done.includes(each) && effectsOf(each).stops.length > 0)) return;
          await recheckBeforeStop(ctx, plan, downtime, done);
          if (gate) await noteStopping(ctx, gate);
        };
        // For the same reason, a dry run lists the check only for the first stop outside a round.
        const isFirst = step === steps.find((each) => effectsOf(each).stops.length > 0);
        return [{ title: gate || isFirst ? STILL_SERVE : null, run }];
      },
      afterFailure: (ctx) => restartStoppedNodes(ctx, plan),
    };
  },
};

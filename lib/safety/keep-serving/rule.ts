import 'server-only';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import { bringBack, noteStopping } from './bring-back';
import { lookAgain, servedDowntimes } from './look-again';

/** Keeps a run from turning another node's failure into an outage (docs/adr/063-data-safety.md). */
export const keepServingRule: SafetyRule = {
  name: 'keep-serving',
  hooks(plan) {
    const downtimes = servedDowntimes(plan);
    if (downtimes.length === 0) return undefined;
    return {
      async atStop(ctx, done) {
        const downtime = downtimes.find(({ steps }) => steps.includes(ctx.step));
        if (!downtime) return;
        const { gate, steps } = downtime;
        // Outside a round, nothing would bring back the nodes that have already stopped.
        if (!gate && steps.some((step) => done.includes(step) && effectsOf(step).stops.length > 0)) return;
        await lookAgain(ctx, plan, downtime, done);
        if (gate) await noteStopping(ctx, gate);
      },
      afterFailure: (ctx) => bringBack(ctx, plan),
    };
  },
};

// Tells what a restore has not brought back, in the run's log and as its warning.
import 'server-only';
import { z } from 'zod';
import { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { joined } from '@/lib/cluster/workloads/words';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { targetsOf } from '@/lib/core/text';
import type { Action, ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { PlanStage } from '@/lib/runs/plan';
import type { SafetyRule } from '@/lib/runs/rules';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { gapFindings } from './gaps';
import { readPresent } from './present';
import { Wanted } from './wanted';

const Args = z.object({ node: NodeArgs, wanted: Wanted });
type Args = z.infer<typeof Args>;

async function gapsNow({ clusterId }: ActionContext, { node, wanted }: Args): Promise<Finding[]> {
  return gapFindings(wanted, await readPresent(await resolveCluster(clusterId), node, wanted));
}

export const listGaps: Action<Args> = {
  name: 'restore-list-missing',
  impact: 'routine',
  args: Args,
  describe: () => ({
    commands: [
      '# compare catalog names, retention policies, scheduled jobs and users with the restore point',
    ],
  }),
  async apply(ctx, args) {
    const gaps = await gapsNow(ctx, args);
    for (const { message, seen } of gaps) {
      ctx.log(message);
      if (seen) ctx.log(seen, 'out');
    }
    if (gaps.length === 0) ctx.log({ en: 'Deck found nothing missing.', zh: '未发现缺失的内容。' });
  },
};

export function gapStages(node: NodeArgs, wanted: Wanted): PlanStage[] {
  const { names, policies, jobs, users } = wanted;
  if ([names, policies, jobs, users].every(({ length }) => length === 0)) return [];
  const title = { en: 'List what was not brought back', zh: '列出未恢复的内容' };
  return [clusterStage(listGaps, title, { node, wanted }, 30 * MINUTE)];
}

function incomplete(gaps: Finding[]): AppError {
  const { en, zh } = joined(gaps.map(({ message }) => message));
  const remedies = gaps.flatMap(({ remedy }) => remedy ?? []);
  return new AppError('RESTORE-INCOMPLETE', {
    en: `The tables are back, but not everything around them is as it was.\n${en}`,
    zh: `表已恢复，但部分相关内容与备份时不同。\n${zh}`,
    seen: gaps.flatMap(({ seen }) => seen ?? []).join('\n'),
    remedy: { ...joined(remedies), ...targetsOf(...remedies) },
  });
}

/** It asks the cluster again, because the step may have run in an earlier attempt. */
export const restoreGapsRule: SafetyRule = {
  name: 'restore-gaps',
  hooks(plan) {
    const [step] = stepsOf(plan, listGaps);
    return (
      step && {
        after: {
          title: {
            en: 'Nothing around the restored tables is missing.',
            zh: '与所恢复的表相关的内容没有缺失。',
          },
          async run(ctx) {
            const gaps = (await gapsNow(ctx, step.args)).filter(({ severity }) => severity !== 'info');
            return gaps.length > 0 ? incomplete(gaps) : undefined;
          },
        },
      }
    );
  },
};

import { z } from 'zod';
import { inspectNode, saveLaunch } from '@/lib/cluster/installations/launch/records';
import { hostAction } from '@/lib/cluster/installations/remote';
import type { ClusterContext } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { namesOf } from '@/lib/core/topology/nodes';
import type { PlanStep } from '@/lib/runs/plan';
import { MINUTE, stepOn } from '@/lib/runs/steps';

const RecordLaunchArgs = z.object({ nodes: z.array(NodeArgs) });

/** Records how running controllers and agents were started, so that Deck can start them the same way after a crash. */
export const recordLaunch = hostAction<z.infer<typeof RecordLaunchArgs>>({
  name: 'record-launch',
  impact: 'routine',
  args: RecordLaunchArgs,
  describe: ({ nodes }) => ({
    commands: [
      shell`# read launcher, user, environment, limits and umask of ${namesOf(nodes)} from /proc; store them encrypted`,
    ],
  }),
  async apply(ctx, { nodes }) {
    for (const node of nodes) {
      const record = await saveLaunch(ctx, node, await inspectNode(ctx, node));
      if (!record) continue;
      const { launcher, settings } = record;
      const by =
        launcher.kind === 'unit'
          ? `, ${launcher.unit}`
          : launcher.kind === 'supervisor'
            ? ', supervisord'
            : '';
      ctx.log({
        en: `${node.alias}: saved the node’s environment variables and resource limits (runs as user ${settings.user}${by})`,
        zh: `${node.alias}：已记录环境变量和资源限制（运行用户 ${settings.user}${by.replace(', ', '，启动方式为 ')}）`,
      });
    }
  },
});

/** Returns the steps that record the launch of every controller and agent outside containers. */
export function recordLaunchSteps({ installations }: Pick<ClusterContext, 'installations'>): PlanStep[] {
  return installations
    .filter((at) => !at.watchedOnly && !at.project)
    .map((at) => {
      const nodes = [at.controller, at.agent].flatMap((node) => node ?? []);
      const title = {
        en: `Record the environment of ${namesOf(nodes)}`,
        zh: `记录 ${namesOf(nodes)} 的运行环境`,
      };
      return stepOn(at, recordLaunch, title, { nodes }, 2 * MINUTE);
    });
}

import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isInContact, type LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { Action } from '@/lib/runs/action';

/** `lost`: the old addresses that their hosts no longer have. */
const GroupArgs = ControllersArgs.extend({ lost: z.array(z.string()) });

/** Returns what shows that the controllers are not one group at their new addresses. Pure. */
export function groupFaults({ leader, controllers, nodes }: LeaderView, lost: string[]): string[] {
  return [
    ...(leader ? [] : ['no leader']),
    ...controllers.flatMap((each) => (isInContact(each) ? [] : `not in contact: ${each.host}:${each.port}`)),
    ...nodes.flatMap(({ host, site }) => (lost.includes(host) ? `still listed: ${site}` : [])),
  ];
}

/** Controllers that ignore their edited files can still elect a leader, so a leader alone proves nothing. */
export const awaitGroup: Action<z.infer<typeof GroupArgs>> = {
  name: 'await-group',
  impact: 'routine',
  args: GroupArgs,
  describe: ({ lost }) => ({
    commands: [
      shell`# ask the leader: getClusterPerf(true) lists no node at ${lost}`,
      '# otherwise: stop the controllers, restore the files and the metadata, and start the nodes that ran',
    ],
  }),
  async apply(ctx, { controllers, lost }) {
    let faults: string[] = [];
    const isFormed = await pollNodes(ctx, startOf(...controllers), async () => {
      faults = groupFaults(await askControllers(controllers), lost);
      return faults.length === 0 ? true : undefined;
    });
    if (isFormed) return;
    throw new AppError('SETUP-SITES-NO-GROUP', {
      en: 'The controllers run, but are not one Raft group at their new addresses.',
      zh: '控制节点已运行，但未以新地址组成同一个 Raft 组。',
      seen: faults.join('\n'),
      remedy: {
        en: 'Deck goes back to the old addresses. Follow the advice at the top of the run’s page.',
        zh: 'Deck 会恢复到原地址，请按任务页面顶部的建议操作。',
      },
    });
  },
};

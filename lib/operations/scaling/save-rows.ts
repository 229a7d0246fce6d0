import { SaveRowsArgs } from '@/lib/cluster/rollout/node-change-args';
import { shell } from '@/lib/core/commands/quote';
import type { Action } from '@/lib/runs/action';
import { awaitEveryController } from './await-controllers';
import { hasRows, ifAsked, onLeaderAgain, saveRows } from './membership';

/** Saves the node list that applies from the controllers' next start, while the leader can still accept it. */
export const saveRowsAction: Action<SaveRowsArgs> = {
  name: 'save-rows',
  impact: 'disruptive',
  args: SaveRowsArgs,
  describe: ({ add, remove }) => ({
    commands: [
      shell`# on the leader, signed in: saveClusterNodes${add.length > 0 ? ` with ${add.join(' | ')}` : ''}${remove.length > 0 ? ` without ${remove.join(', ')}` : ''}`,
      '# read back: getClusterNodesCfg()',
    ],
  }),
  async check(ctx, args) {
    if (args.settings.add.length + args.settings.remove.length > 0) return 'needed';
    const saved = await ifAsked(ctx, () => onLeaderAgain(ctx, args, (session) => hasRows(session, args)));
    return saved ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await awaitEveryController(ctx, args);
    await onLeaderAgain(ctx, args, (session) => saveRows(ctx, session, args));
  },
};

import { type RecordSetupArgs, recordSetupType } from '@/lib/cluster/rollout/node-change-args';
import { shell } from '@/lib/core/commands/quote';
import { siteOf } from '@/lib/core/config/site';
import { AppError } from '@/lib/core/errors/errors';
import { isInPlace } from '@/lib/core/topology/change-sites';
import { namesOf } from '@/lib/core/topology/nodes';
import { getClusterNodesCfg } from '@/lib/protocols/dolphindb/cluster-config';
import type { Action } from '@/lib/runs/action';
import { behindWith } from './await-controllers';
import { onLeaderAgain } from './membership';
import { setupStore } from './setup-store';

/** Compares the leader's list with the plan and stores the change in Deck: topology, hosts, revision, marks, audit. */
export const recordSetup: Action<RecordSetupArgs> = {
  ...recordSetupType,
  impact: 'disruptive',
  isRepeatable: true,
  effects: () => ({ commits: true }),
  describe: ({ wish: nodeChange }) => ({
    commands: isInPlace(nodeChange)
      ? [shell`# store in Deck: ${nodeChange.add.map(siteOf)}`]
      : [
          '# on the leader, signed in: getClusterNodesCfg()',
          '# on every controller: getClusterPerf(true) lists the new nodes',
          shell`# verify added: ${namesOf(nodeChange.add) || 'none'}; removed: ${nodeChange.remove.join(', ') || 'none'}`,
          '# then store topology, hosts and a revision of the configuration in Deck',
        ],
  }),
  async check(ctx, { wish: nodeChange, undoes, rehearsal }) {
    // Deck never recorded the reverted change, so its stored nodes say nothing about the cluster's.
    if ((undoes !== undefined && !isInPlace(nodeChange)) || rehearsal) return 'needed';
    return (await setupStore().isRecorded(ctx.clusterId, nodeChange)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    if (args.rehearsal)
      return ctx.log({
        en: 'no nodes were changed, so Deck’s record of the cluster does not need updating',
        zh: '节点没有变化，无需更新 Deck 中的集群记录',
      });
    // No node runs yet. The start that follows shows that they have their new sites.
    if (isInPlace(args.wish)) return void (await setupStore().record({ ...args, runId: ctx.runId }));
    const rows = await onLeaderAgain(ctx, args, (session) => getClusterNodesCfg(session));
    const sites = new Set(rows.map((row) => row.split(',', 1)[0]?.trim()));
    // Without a Raft group the list need not name the controller (V-TOP-16).
    const listed = args.wish.add.filter(({ role }) => args.wish.ha !== false || role !== 'controller');
    const missing = listed.map(siteOf).filter((site) => !sites.has(site));
    const wanted = new Set(args.wish.add.map(siteOf));
    const left = rows.filter((row) => {
      const site = row.split(',', 1)[0]?.trim() ?? '';
      return args.wish.remove.includes(site.split(':')[2] ?? '') && !wanted.has(site);
    });
    if (missing.length + left.length > 0) throw differs(missing, left);
    const added = args.wish.add.map(({ alias }) => alias);
    const restart = [...new Set([...args.restart, ...(await behindWith(ctx, args, added))])];
    const number = await setupStore().record({ ...args, restart, runId: ctx.runId });
    ctx.log({
      en: `Deck checked that the cluster’s node list (${rows.length} entries) matches your changes, and saved the list as configuration revision ${number}`,
      zh: `集群的节点列表（${rows.length} 行）与计划一致，已保存为配置修订 ${number}`,
    });
  },
};

function differs(missing: string[], left: string[]): AppError {
  return new AppError('SETUP-DIFFERS', {
    en: 'The leader controller’s node list does not match the list that Deck expected after this change.',
    zh: 'leader 的节点列表与计划不一致。',
    seen: [...missing.map((site) => `missing: ${site}`), ...left.map((row) => `still there: ${row}`)].join(
      '\n',
    ),
  });
}

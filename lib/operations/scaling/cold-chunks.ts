// DolphinDB neither moves nor copies a cold chunk, so a change of data nodes can only keep or lose its replicas.

import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, type Text } from '@/lib/core/text';
import { hostsApart, Placement, placementsOf } from '@/lib/core/topology/replicas';
import { holdsData } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { LoneChunks } from '@/lib/protocols/dolphindb/chunks';
import { coldLosses } from '@/lib/protocols/dolphindb/cold-chunks';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext } from '@/lib/runs/action';
import { requireAccepted } from '@/lib/runs/rules';
import { onLeaderAgain } from './membership';

const Layout = z.object({
  away: z.array(z.string()),
  staying: z.array(z.string()),
  before: z.array(Placement),
  after: z.array(Placement),
});
type Layout = z.infer<typeof Layout>;

/** Returns the layout in which the replicas on `away` are gone. Later nodes get no cold replica, so the present number of copies still applies. */
export function withoutNodes(spec: ClusterSpec, away: string[]): Layout {
  const before = placementsOf(spec);
  const stays = ({ alias }: { alias: string }): boolean => !away.includes(alias);
  return {
    away,
    staying: spec.nodes
      .filter(holdsData)
      .filter(stays)
      .map(({ alias }) => alias),
    before,
    after: before.map((each) => ({ ...each, groups: each.groups.map((group) => group.filter(stays)) })),
  };
}

/** Returns the layout in which moved nodes share a host. */
export const onOtherHosts = (spec: ClusterSpec, moved: ClusterSpec): Layout => ({
  ...withoutNodes(hostsApart(spec), []),
  after: placementsOf(hostsApart(moved)),
});

export const rewriteCold: Text = {
  en: 'Cold partitions get new replicas only if they are written again. Take a table backup, test it with a restore drill, drop those partitions, then restore them. They need room on the hot volumes, until you call moveHotDataToColdVolume with a checkRange that covers them.',
  zh: '冷数据分区只有重新写入才能获得新副本。请先做库表备份并通过恢复演练验证，删除这些分区后再恢复。恢复的数据会占用热数据卷的空间，直到您调用 moveHotDataToColdVolume 并指定足以覆盖它们的 checkRange。',
};

export const coldLastReplica = (aliases: string[], { count, examples }: LoneChunks): Finding =>
  finding.error('SETUP-COLD-LAST-REPLICA', {
    en: `Deck cannot remove ${aliases.join(', ')}, because ${counted(count, 'chunk')} in cold storage would lose the last good replica. DolphinDB cannot move cold chunks to another node.`,
    zh: `无法移除 ${aliases.join('、')}，否则 ${count} 个冷存储 chunk 将丢失最后一个完好的副本。DolphinDB 无法将冷存储 chunk 迁移到其他节点。`,
    seen: examples.join('\n'),
    remedy: {
      en: 'Keep the node, and start any stopped data node. To give up only its host, move the node instead, which takes its cold volumes along. Otherwise take a table backup, test it with a restore drill, drop the cold partitions, remove the node, and restore them. They need room on the hot volumes, until you call moveHotDataToColdVolume with a checkRange that covers them.',
      zh: '请保留该节点，并启动已停止的数据节点。若只是要下线其主机，请改为迁移节点，冷数据卷会随之迁移。否则请先做库表备份并通过恢复演练验证，删除这些冷数据分区，移除节点后再恢复。恢复的数据会占用热数据卷的空间，直到您调用 moveHotDataToColdVolume 并指定足以覆盖它们的 checkRange。',
    },
  });

export const coldRedundancy = ({ count, examples }: LoneChunks): Finding =>
  finding.error('SETUP-COLD-REDUNDANCY', {
    en: `${counted(count, 'chunk')} in cold storage will be left with too few independent replicas. DolphinDB cannot copy cold chunks, so one more failure could lose them.`,
    zh: `${count} 个冷存储 chunk 的独立副本数将会不足。DolphinDB 无法复制冷存储 chunk，再发生一次故障就可能丢失这些数据。`,
    accept: 'word',
    seen: examples.join('\n'),
    remedy: rewriteCold,
  });

/** Returns what this layout costs the cold chunks. Call on the leader. */
export async function coldFindings(
  session: DdbSession,
  layout: Layout,
  runs: (alias: string) => boolean,
): Promise<Finding[]> {
  const { last, short } = await coldLosses(session, { ...layout, isOffline: !layout.away.every(runs) });
  // The loss of a node that is down has findings of its own.
  const running = layout.away.filter(runs);
  if (last.count > 0 && running.length > 0) return [coldLastReplica(running, last)];
  return short.count > 0 ? [coldRedundancy(short)] : [];
}

const Args = ControllersArgs.extend(Layout.shape);
type Args = z.infer<typeof Args>;

const findNow = (ctx: ActionContext, args: Args): Promise<Finding[]> =>
  onLeaderAgain(ctx, args, async (session) => {
    const rows = await clusterPerf(session);
    return coldFindings(session, args, (alias) => rows.some((row) => row.online && row.alias === alias));
  });

/** Repeats the review before the leaving nodes stop, because chunks turn cold while the others move. */
export const checkColdChunks: Action<Args> = {
  name: 'check-cold-chunks',
  impact: 'routine',
  expires: true,
  args: Args,
  describe: ({ away }) => ({
    commands: [
      shell`# getClusterChunksStatus(): every READ_ONLY chunk of ${away.join(', ')} has other replicas`,
    ],
  }),
  beforeResume: findNow,
  apply: async (ctx, args) => requireAccepted(ctx.runId, await findNow(ctx, args)),
};

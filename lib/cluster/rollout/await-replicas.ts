import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { tokenOf } from '@/lib/core/findings/consent';
import { namesOf } from '@/lib/core/topology/nodes';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { ActionContext, Wait } from '@/lib/runs/action';
import { pauseOnce } from '@/lib/runs/pause-run';
import { SKIPPED, skippable } from '@/lib/runs/wait';
import { awaitGate } from './gate';
import { GATE_CHECKS } from './gate-findings';

const recovery: Wait = {
  name: 'recovery',
  checks: GATE_CHECKS,
  what: { en: 'the replicas to finish recovering', zh: '副本恢复完成' },
  risk: {
    en: 'Some partitions may still be unreadable, or have only one current replica. If its node then stops or fails, their latest rows can be lost.',
    zh: '部分分区可能仍无法读取，或只有一个最新副本。若该副本所在节点随后停止或故障，最新写入的数据可能丢失。',
  },
};

/** Each stop of a round repeats its gate. */
export const beforeStop = (leaving: NodeArgs[]): Wait => ({
  name: `gate ${leaving.map(({ alias }) => alias).join()}`,
  spansSteps: true,
  checks: [...GATE_CHECKS, 'members'],
  what: {
    en: `the replicas to be ready for the stop of ${namesOf(leaving)}`,
    zh: `副本就绪，以便停止 ${namesOf(leaving, 'zh')}`,
  },
  risk: {
    en: 'These nodes may hold the only current replica of some partitions. Those are then unavailable until the nodes are back, and lost if they do not come back. Writes in progress may fail.',
    zh: '这些节点可能持有部分分区唯一的最新副本。节点恢复之前这些分区无法读写；若节点无法恢复，数据将丢失。进行中的写入可能失败。',
  },
});

/** `none` if a waiver passed the wait, and neither the leader nor the data nodes could tell. */
export type Evidence = 'none' | undefined;

/** As `awaitGate`, but an administrator can skip the conditions on the data. Those on the controllers always apply. */
export async function awaitReplicas(
  ctx: ActionContext,
  args: Parameters<typeof awaitGate>[1],
  until: number,
  checks?: number,
): Promise<Evidence> {
  if (args.quorumOnly) return void (await awaitGate(ctx, args, until, checks));
  const wait = args.leaving.length > 0 ? beforeStop(args.leaving) : recovery;
  let evidence: Evidence;
  const end = await skippable(ctx, wait, async (waiting) => {
    try {
      await awaitGate(waiting, args, until, checks);
    } catch (error) {
      if (cannotTellOf(error)) evidence = 'none';
      throw error;
    }
  });
  if (end === SKIPPED) await awaitGate(ctx, { ...args, quorumOnly: true }, until, 1);
  return evidence;
}

/**
 * Pauses the run so that the user decides, because nothing shows that the stop is safe. Nodes without data or
 * metadata need no pause.
 */
export async function pauseBeforeStop({ runId }: ActionContext, leaving: NodeArgs[]): Promise<void> {
  if (!leaving.some((node) => holdsData(node) || holdsMetadata(node))) return;
  const reason = new AppError('ROLLING-UNCHECKED', {
    en: `Deck paused the run before it stops ${namesOf(leaving)}. Neither the leader controller nor the data nodes can tell Deck whether the replicas are current.`,
    zh: `Deck 已在停止 ${namesOf(leaving, 'zh')} 之前暂停任务：无论从 leader 还是从数据节点，Deck 都无法判断副本是否为最新。`,
    remedy: {
      en: 'Check with your own queries that all data is readable and that no replica is recovering. Then resume the run.',
      zh: '请自行查询，确认所有数据均可读取且没有副本正在恢复，然后继续执行任务。',
      targets: ['POST /runs/{runId}/resume'],
    },
  });
  await pauseOnce(runId, tokenOf({ rule: reason.code, alias: namesOf(leaving) }), reason);
}

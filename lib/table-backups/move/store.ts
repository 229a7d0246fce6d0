import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { ServerMove } from '@/lib/platform/db/generated/client';
import type { Comparison, TableVersion } from './types';

export type Move = Omit<ServerMove, 'versions' | 'keptUsers' | 'copied' | 'comparison'> & {
  versions: TableVersion[] | null;
  keptUsers: string[] | null;
  copied: string[] | null;
  comparison: Comparison | null;
};

export async function findMove(clusterId: string): Promise<Move | null> {
  return (await db().serverMove.findUnique({ where: { clusterId } })) as Move | null;
}

/** Throws SERVER-MOVE-NONE, also if the move has a different target. */
export async function getMove(clusterId: string, targetId?: string): Promise<Move> {
  const move = await findMove(clusterId);
  if (move && move.targetId === (targetId ?? move.targetId)) return move;
  throw new AppError('SERVER-MOVE-NONE', {
    en: 'This move has not been set up, or it has been closed.',
    zh: '该迁移尚未创建或已关闭。',
    remedy: {
      en: 'Choose the target cluster on the standalone server’s “Move to a cluster” page.',
      zh: '请在单节点的“运维 → 迁移到集群”页选择目标集群。',
      targets: ['page move'],
    },
  });
}

/** Returns the id of the restore point that the move's last backup made. */
export async function pointOfMove({ clusterId, backupRunId: runId }: Move): Promise<string | undefined> {
  if (!runId) return undefined;
  const where = { clusterId, runId, status: { not: 'deleting' } };
  return (await db().restorePoint.findFirst({ where, select: { id: true } }))?.id;
}

/** Forgets a move. Its runs, backup policy and restore points stay. Throws SERVER-MOVE-NONE. */
export async function closeMove(clusterId: string, actor: Actor): Promise<void> {
  await getMove(clusterId);
  await db().$transaction(async (tx) => {
    const { cluster } = await tx.serverMove.delete({
      where: { clusterId },
      select: { cluster: { select: { name: true } } },
    });
    await writeAudit(tx, actor, {
      action: 'server-move.close',
      ...about('cluster', clusterId, cluster.name),
    });
  });
}

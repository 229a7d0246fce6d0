import 'server-only';
import { clusterDestroyed, destroyedOf, mayRemove } from '@/lib/cluster/records/destroyed';
import { deleteProbeNotes } from '@/lib/cluster/records/probe-notes';
import { changeLock } from '@/lib/core/access/change-lock';
import { AppError } from '@/lib/core/errors/errors';
import { forgetDedicatedUsers } from '@/lib/inventory/hosts/dedicated-user';
import { requireNodesStopped } from '@/lib/operations/deploy/attempts/public-password';
import { optionsKey } from '@/lib/operations/deploy/options/store';
import { requireUnlocked } from '@/lib/operations/maintenance/require-unlocked';
import { removedNodesKey } from '@/lib/operations/scaling/removed-nodes';
import { requireNoneOpen } from '@/lib/operations/upgrade/queries';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';

/** Removes a cluster and its runs from Deck without touching the hosts. Throws CLUSTER-CONFIRM unless its name was typed, CLUSTER-BUSY during a run, DEPLOY-NODES-OPEN while nodes may run with the public password, and UPGRADE-OPEN until an upgrade is finalized or rolled back. */
export async function deleteCluster(
  { id, typed }: { id: string; typed?: string | undefined },
  actor: Actor,
): Promise<void> {
  const row = await db().cluster.findUnique({ where: { id }, select: { progress: true } });
  const destroyed = row && destroyedOf(row);
  // Its deletion has already passed change control.
  if (!destroyed || !mayRemove(destroyed)) await changeLock()?.beforeRemove(id);
  await requireUnlocked(id);
  const isIdle = (await db().run.count({ where: { clusterId: id, status: { in: activeStatuses } } })) === 0;
  if (!destroyed && isIdle) await requireNodesStopped(id);
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUniqueOrThrow({ where: { id } });
    if (typed !== cluster.name)
      throw new AppError('CLUSTER-CONFIRM', {
        en: `The confirmation does not match the cluster’s name, “${cluster.name}”.`,
        zh: `确认文字与集群名称 ${cluster.name} 不一致。`,
      });
    const active = await tx.run.count({ where: { clusterId: id, status: { in: activeStatuses } } });
    if (active > 0) {
      throw new AppError('CLUSTER-BUSY', {
        en: 'A run is in progress on this cluster. Cancel the run first.',
        zh: '该集群有正在执行的任务，请先取消。',
      });
    }
    const was = destroyedOf(cluster);
    // Only this record knows where the files are.
    if (was && !mayRemove(was)) throw clusterDestroyed();
    if (!was) await requireNoneOpen(id, tx);
    const clusters = { some: { clusterId: id }, every: { clusterId: id } };
    const former = { id: { in: was?.members.map((host) => host.id) ?? [] }, clusters: { none: {} } };
    const freed = await tx.host.findMany({ where: { OR: [{ clusters }, former] }, select: { id: true } });
    await forgetDedicatedUsers(
      tx,
      freed.map((host) => host.id),
    );
    await tx.cluster.delete({ where: { id } });
    await tx.setting.deleteMany({ where: { key: { in: [removedNodesKey(id), optionsKey(id)] } } });
    await deleteProbeNotes(id, tx);
    await writeAudit(tx, actor, { action: 'cluster.delete', ...about('cluster', id, cluster.name) });
  });
}

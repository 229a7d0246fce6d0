import 'server-only';
import { changeLock } from '@/lib/core/access/change-lock';
import { AppError } from '@/lib/core/errors/errors';
import { db, type Tx } from '@/lib/platform/db/client';

const policiesUsing = (client: Tx, targetId: string) =>
  client.backupPolicy.findMany({
    where: { offsiteTargetId: targetId },
    select: { name: true, cluster: { select: { id: true, name: true } } },
    orderBy: { createdAt: 'asc' },
  });

/** Throws OFFSITE-IN-USE if a policy of any cluster but those in `except` uses the target. */
export async function requireUnused(tx: Tx, targetId: string, except: string[]): Promise<void> {
  const policy = (await policiesUsing(tx, targetId)).find(({ cluster }) => !except.includes(cluster.id));
  if (policy)
    throw new AppError('OFFSITE-IN-USE', {
      en: `Backup policy ${policy.name} of cluster ${policy.cluster.name} uses this target. Remove the target from that policy first.`,
      zh: `集群 ${policy.cluster.name} 的备份策略 ${policy.name} 正在使用该目标。请先从策略中移除该目标。`,
    });
}

/** Checks the clusters that a target is limited to. Throws OFFSITE-CLUSTERS and OFFSITE-IN-USE. */
export async function checkClusters(tx: Tx, targetId: string, clusterIds: string[]): Promise<void> {
  if ((await tx.cluster.count({ where: { id: { in: clusterIds } } })) === 0)
    throw new AppError('OFFSITE-CLUSTERS', {
      en: 'No cluster could use this target.',
      zh: '没有任何集群可以使用该目标。',
      remedy: {
        en: 'Select at least one cluster, or allow all clusters.',
        zh: '请至少选择一个集群，或允许所有集群使用。',
      },
    });
  await requireUnused(tx, targetId, clusterIds);
}

/** A target's location and key decide who can read its copies. Throws OFFSITE-CONTROLLED if a cluster that uses it needs approval. */
export async function requireUncontrolled(targetId: string): Promise<void> {
  for (const { name, cluster } of await policiesUsing(db(), targetId))
    if (await changeLock()?.needsApproval(cluster.id))
      throw new AppError('OFFSITE-CONTROLLED', {
        en: `You cannot change this target’s location or encryption key, because backup policy ${name} uses it and changes to cluster ${cluster.name} need approval.`,
        zh: `备份策略 ${name} 正在使用该目标，且集群 ${cluster.name} 的变更需要审批，因此不能更改目标的位置或加密密钥。`,
        remedy: {
          en: 'Add a new target, and choose it in the backup policy. A second user then approves that change.',
          zh: '请添加新的目标，并在备份策略中选用，再由另一位用户批准该修改。',
        },
      });
}

import 'server-only';
import { destroyedOf } from '@/lib/cluster/records/destroyed';
import { noSuchCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';

/** Throws NOT-FOUND. A wrong id must not look like a cluster with empty lists. */
export async function requireCluster(clusterId: string): Promise<void> {
  if ((await db().cluster.count({ where: { id: clusterId } })) === 0) throw noSuchCluster();
}

/** Throws NOT-FOUND and STATUS-DRAFT. */
export async function requireDeployed(id: string): Promise<void> {
  const cluster = await db().cluster.findUnique({
    where: { id },
    select: { deployedAt: true, progress: true },
  });
  if (!cluster) throw noSuchCluster();
  if (cluster.deployedAt) return;
  if (destroyedOf(cluster))
    throw new AppError('STATUS-DRAFT', {
      en: 'This cluster was destroyed, so it has no status.',
      zh: '该集群已销毁，因此没有状态信息。',
      remedy: { en: 'Choose a deployed cluster.', zh: '请选择已部署的集群。' },
    });
  throw new AppError('STATUS-DRAFT', {
    en: 'This cluster is a draft that is not deployed yet, so it has no status.',
    zh: '该集群仍是草稿，尚未部署，因此没有状态信息。',
  });
}

import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Tx } from '@/lib/platform/db/client';

const SCHEDULE = 'backups:';

/**
 * Throws HOST-IN-USE if a host receives copies of backups, except those of the cluster named `exceptOf`. Removing the
 * host would end them without change control.
 */
export async function requireNoBackupCopies(
  tx: Tx,
  host: { id: string; name: string },
  exceptOf?: string,
): Promise<void> {
  const schedules = await tx.setting.findMany({ where: { key: { startsWith: SCHEDULE } } });
  const ids = schedules
    .filter(({ value }) => (value as { copyTo?: { hostId: string } }).copyTo?.hostId === host.id)
    .map(({ key }) => key.slice(SCHEDULE.length));
  const clusters = await tx.cluster.count({
    where: { id: { in: ids }, ...(exceptOf && { name: { not: exceptOf } }) },
  });
  const targets = await tx.offsiteTarget.findMany({ select: { location: true } });
  if (clusters === 0 && !targets.some(({ location }) => (location as { hostId?: string }).hostId === host.id))
    return;
  throw new AppError('HOST-IN-USE', {
    en: `${host.name} receives copies of backups.`,
    zh: `${host.name} 用于存放备份的副本。`,
    remedy: {
      en: 'First choose another host in the clusters’ schedules of metadata backups, and remove the off-site targets on this host.',
      zh: '请先在各集群的元数据备份计划中改选其他主机，并删除位于该主机上的异地存储目标。',
    },
  });
}

/** Returns the name of a destroyed cluster that can still come back to a host. */
export async function clusterAsideOn(tx: Tx, host: { id: string }): Promise<string | undefined> {
  const rows = await tx.cluster.findMany({
    where: { deployedAt: null },
    select: { name: true, progress: true },
  });
  return rows.find(({ progress }) => {
    const was = (progress as { destroyed?: { state: string; members: { id: string }[] } } | null)?.destroyed;
    return was?.state === 'aside' && was.members.some(({ id }) => id === host.id);
  })?.name;
}

/** Throws HOST-IN-USE while a destroyed cluster can still come back to a host. */
export async function requireNothingAside(tx: Tx, host: { id: string; name: string }): Promise<void> {
  const name = await clusterAsideOn(tx, host);
  if (name) {
    throw new AppError('HOST-IN-USE', {
      en: `${host.name} still has the files of ${name}.`,
      zh: `${host.name} 上仍有 ${name} 的文件。`,
      remedy: {
        en: 'Open that cluster and choose “Delete the files…” first. If all its hosts are lost, skip them, then remove the cluster from Deck.',
        zh: '请先打开该集群，选择“删除文件…”。若其主机均已丢失，请跳过这些主机，再将该集群从 Deck 移除。',
        targets: ['operation destroy-finalize'],
        otherCluster: true,
      },
    });
  }
}

import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { configView } from '@/lib/cluster/revisions/view';
import { versionName } from '@/lib/inventory/packages/name';
import { db } from '@/lib/platform/db/client';
import type { BackupPaths } from './items';
import { backupSettings } from './settings';

/**
 * Returns the config files that determine a cluster's metadata paths, and the backup directory if one is set. Files
 * are read from the hosts and the Raft group; unreadable ones fall back to the last applied version. Throws
 * CONFIG-NOT-DEPLOYED and NOT-FOUND.
 */
export async function backupPaths(clusterId: string): Promise<BackupPaths> {
  const [{ spec }, applied, { baseDir }] = await Promise.all([
    resolveCluster(clusterId),
    lastApplied(clusterId),
    backupSettings(clusterId),
  ]);
  const now = await configView(clusterId, { fresh: true }).catch(() => undefined);
  const documents = (now?.documents ?? applied.documents).filter(({ text }) => text !== '');
  const isOutdated = !now || now.documents.some(({ alias, source }) => alias && source === 'stored');
  return {
    ha: spec.ha,
    documents: documents.map(({ key, text }) => ({ key, text })),
    ...(isOutdated && { isOutdated }),
    ...(baseDir !== '' && { baseDir }),
  };
}

/** Returns the cluster's version as recorded on backups; empty if unknown. */
export async function installedVersion(clusterId: string): Promise<string> {
  const { package: pkg } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { package: { select: { version: true, variant: true } } },
  });
  return pkg ? versionName(pkg) : '';
}

import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { changeSetting } from '@/lib/change-control/setting-requests';
import { kindWords } from '@/lib/cluster/backup-files/kinds';
import { candidatesOf, pathSettings } from '@/lib/cluster/backup-files/server-items';
import { nodesIn } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { provideDirectory } from '@/lib/operations/deploy/options/deployed';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { requireReach } from '@/lib/operations/review/reach';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';

/** A directory that is stored already may outlive its node. */
async function requireKnownNodes(clusterId: string, { metadataDirs = [] }: BackupSettings): Promise<void> {
  const { metadataDirs: stored = [] } = await backupSettings(clusterId);
  const added = metadataDirs.filter((each) => !stored.some((old) => isDeepStrictEqual(old, each)));
  if (added.length === 0) return;
  const { installations, spec } = await resolveCluster(clusterId);
  const parts = installations
    .flatMap(nodesIn)
    .flatMap((node) => (pathSettings(node).length > 0 ? candidatesOf(node, {}, spec.ha) : []));
  const wrong = added.find(
    ({ alias, part }) => !parts.some((each) => each.alias === alias && each.kind === part),
  );
  if (wrong)
    throw new AppError('NOT-FOUND', {
      en: `The cluster has no node ${wrong.alias} that keeps ${kindWords[wrong.part].en}.`,
      zh: `集群中没有名为 ${wrong.alias} 且保存此类元数据（${kindWords[wrong.part].zh}）的节点。`,
    });
}

/** Saves when and where a cluster's metadata is backed up. Throws CHANGE-REQUESTED. */
export async function saveBackupSettings(
  clusterId: string,
  settings: BackupSettings,
  actor: Actor,
): Promise<void> {
  if (actor.access) await requireReach(actor.access, { ...settings, clusterId });
  await requireKnownNodes(clusterId, settings);
  await changeSetting({ kind: 'backup-schedule', input: { clusterId, settings } }, actor);
  const { baseDir, copyTo } = settings;
  const hosts = baseDir ? await db().clusterHost.findMany({ where: { clusterId } }) : [];
  await Promise.all(hosts.map(({ hostId }) => provideDirectory(hostId, baseDir, actor)));
  if (copyTo) await provideDirectory(copyTo.hostId, copyTo.dir, actor);
}

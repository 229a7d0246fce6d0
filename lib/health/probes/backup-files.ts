// Can the next backup be written?
import 'server-only';
import { posix } from 'node:path';
import type { BackupLocation } from '@/lib/cluster/backup-files/types';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';
import { policyRoot } from '@/lib/table-backups/restore-points/layout';
import type { HostWatch } from './host-round';

type Host = { hostId: string; address: string };

const unwritable = (host: string, seen: string): Finding =>
  finding.warning('BACKUP-DIRECTORY-UNWRITABLE', {
    en: 'Deck cannot write to a backup directory, so the next backup will fail.',
    zh: 'Deck 无法写入备份目录，下次备份将会失败。',
    host,
    seen,
    remedy: {
      en: 'Check that the directory’s disk is mounted for writing, and give the user that Deck works as permission to write in it.',
      zh: '请确认该目录所在磁盘以可写方式挂载，并授予 Deck 在该主机上使用的用户写权限。',
    },
  });

/** `test` leaves the path in `$p`. A hung network disk must not hold up the round's other questions. */
const watch = ({ hostId, address }: Host, test: string): HostWatch => ({
  hostId,
  command: shell`timeout -s KILL 3 sh -c ${`${test} && printf %s "$p"`}`,
  findings: (path) => (path ? [unwritable(address, path)] : []),
});

/** A backup creates `dir` in `parent` if it has to. */
const isClosed = (dir: string, parent = dir): string =>
  shell`p=${dir}; [ -d "$p" ] || p=${parent}; [ -d "$p" ] && [ ! -w "$p" ]`;

export async function backupWatches(cluster: ResolvedCluster): Promise<HostWatch[]> {
  const clusterId = cluster.id;
  const nodes = cluster.installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  const policies = await db().backupPolicy.findMany({
    where: { clusterId, enabled: true },
    select: { id: true, nodeAlias: true, directory: true },
  });
  const newest = await db().backup.findFirst({
    where: { clusterId },
    orderBy: { createdAt: 'desc' },
    select: { places: true },
  });
  const places = ((newest?.places ?? []) as unknown as BackupLocation[]).filter(({ hostId }) =>
    nodes.some((node) => node.hostId === hostId),
  );
  return [
    ...policies.flatMap((policy) => {
      const node = nodes.find(({ alias }) => alias === policy.nodeAlias);
      if (!node) return [];
      return { ...watch(node, isClosed(policyRoot(policy), policy.directory)), asUser: true };
    }),
    ...places.map((place) => watch(place, isClosed(posix.dirname(place.path)))),
  ];
}

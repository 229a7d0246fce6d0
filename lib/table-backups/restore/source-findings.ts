import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { below } from '@/lib/core/lint/version';
import type { Remedy } from '@/lib/core/text';
import { placementsOf } from '@/lib/core/topology/replicas';
import { unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import { whyUnverified } from '@/lib/table-backups/restore-points/evidence';
import type { SourceInput } from './input';
import { directoryFor, type Source } from './source';
import { type Load, spaceFindings } from './space';

export const notInPoint = (what: string): Finding =>
  finding.error('RESTORE-NOT-IN-POINT', {
    en: `This restore point does not contain ${what}.`,
    zh: `该恢复点不包含 ${what}。`,
    remedy: {
      en: 'Check the name of the database, table or partition, or choose an earlier restore point.',
      zh: '请检查名称，或选择更早的恢复点。',
    },
  });

export function versionFindings({
  manifest,
  serverVersion: runs,
}: Pick<Source, 'manifest' | 'serverVersion'>): Finding[] {
  const made = manifest.serverVersion;
  if (!below(runs, made)) return [];
  const text = {
    en: `This backup was made with DolphinDB ${made}, but the cluster runs the older version ${runs}, which may be unable to read it.`,
    zh: `该备份由 DolphinDB ${made} 创建，而集群运行的是 ${runs}。较旧的版本可能无法读取该备份。`,
    remedy: { en: `Upgrade the cluster to ${made} or newer.`, zh: `请将集群升级到 ${made} 或更高版本。` },
  };
  const isOlderLine = Number.parseInt(runs, 10) < Number.parseInt(made, 10);
  return [isOlderLine ? finding.error('RESTORE-VERSION', text) : finding.warning('RESTORE-VERSION', text)];
}

/** What a restore or drill asks of the cluster. */
export interface Demand {
  /** The most that the data nodes hold for it at one time. */
  load: Load;
  /** The size of the temporary copy of the files. */
  copyBytes: number;
  /** It overwrites, renames away or drops something. */
  isDestructive: boolean;
}

function nodeFindings({ spec }: ResolvedCluster, { unseen }: Source, { isDestructive }: Demand): Finding[] {
  const placements = placementsOf(spec);
  const nodes = placements.flatMap(({ groups }) => groups.flat());
  // With zones, even the rename of a new table needs every data node.
  if (isDestructive || unseen.unknown.length > 0 || nodes.some(({ zone }) => zone))
    return unseenNodeFindings(unseen);
  const offline = unseen.silent;
  if (offline.length === 0) return [];
  const copies = placements.reduce((sum, placement) => sum + placement.copies, 0);
  const text = {
    en: `These data nodes are not running: ${offline.join(', ')}. Each restored partition needs ${copies} running data nodes, one for each replica.`,
    zh: `以下数据节点未运行：${offline.join('、')}。每个恢复的分区需要 ${copies} 个运行中的数据节点。`,
    remedy: {
      en: 'Start the nodes on the Overview tab.',
      zh: '请在“概览”页启动这些节点。',
      targets: ['page overview'],
    } satisfies Remedy,
  };
  const isTooFew = nodes.length - offline.length < copies;
  return [isTooFew ? finding.error('RESTORE-OFFLINE', text) : finding.warning('RESTORE-OFFLINE', text)];
}

function diskFindings(
  { spec }: ResolvedCluster,
  source: Source,
  { load, copyBytes: bytes }: Demand,
): Finding[] {
  const { node, disks } = source;
  const { path, disk } = directoryFor(source, bytes);
  const host = disks.find(({ alias }) => alias === node.alias)?.host ?? node.address;
  const found = spaceFindings(
    disks,
    placementsOf(spec),
    load,
    disk && { host, freeBytes: disk.freeBytes, bytes },
  );
  if (!disk || disk.freeBytes >= bytes) return found;
  const noRoom = finding.error('RESTORE-TEMP-SPACE', {
    en: `The temporary copy of the backup files needs ${formatBytes(bytes)}, but ${path} on ${node.address} has only ${formatBytes(disk.freeBytes)} free.`,
    zh: `备份文件的临时副本需要 ${formatBytes(bytes)}，而 ${node.address} 上的 ${path} 仅剩 ${formatBytes(disk.freeBytes)}。`,
    remedy: {
      en: 'Open “Data node and temporary directory”, and choose another temporary directory or data node. You do not need to delete restore points.',
      zh: '请展开“数据节点与临时目录”，改用其他临时目录或数据节点，无需删除恢复点。',
    },
  });
  return [noRoom, ...found];
}

function unverifiedFindings({ manifest }: Source, { isDestructive }: Demand): Finding[] {
  const seen = whyUnverified(manifest.databases);
  if (!seen) return [];
  return [
    finding.warning('RESTORE-FROM-UNVERIFIED', {
      en: 'Deck could not verify this restore point when it took it, so it may lack rows.',
      zh: 'Deck 在创建该恢复点时未能完成校验，其中可能缺少数据。',
      seen,
      ...(isDestructive && { accept: 'read' }),
      remedy: {
        en: 'Use a verified restore point, or restore into a new database and check the rows there.',
        zh: '请改用已校验的恢复点，或先恢复到新的数据库并在其中核对数据。',
      },
    }),
  ];
}

const badDirectory = finding.error('RESTORE-DIRECTORY', {
  en: 'The temporary directory must be an absolute path outside the restore point’s directory. The path cannot contain “..”, quotes or backslashes.',
  zh: '临时目录必须是恢复点之外的绝对路径，且不能包含“..”、引号或反斜杠。',
});

/** Returns the findings about reading a restore point on this cluster. */
export function sourceFindings(
  cluster: ResolvedCluster,
  { database }: SourceInput,
  source: Source,
  demand: Demand,
): Finding[] {
  const { manifest, point } = source;
  const directory = directoryFor(source, demand.copyBytes).path;
  if (database && !manifest.databases.some(({ path }) => path === database)) return [notInPoint(database)];
  const isBad =
    !/^\/[^"'\\\p{Cc}]*$/u.test(directory) ||
    directory.split('/').includes('..') ||
    `${directory}/`.replace(/\/(\.?\/)+/g, '/').startsWith(`${point.path}/`);
  return [
    ...(isBad ? [badDirectory] : []),
    ...unverifiedFindings(source, demand),
    ...versionFindings(source),
    ...nodeFindings(cluster, source, demand),
    ...diskFindings(cluster, source, demand),
  ];
}

import type { ResolvedCluster } from '@/lib/clusters/resolve-cluster';
import type { Finding } from '@/lib/finding';
import { formatBytes } from '@/lib/format/units';
import { below } from '@/lib/lint/version';
import { finding } from '@/lib/make-finding';
import { placementsOf } from '@/lib/topology/replicas';
import type { SourceInput } from './input';
import type { Source } from './source';

export const notInPoint = (what: string): Finding =>
  finding.error('RESTORE-NOT-IN-POINT', {
    en: `This restore point does not contain ${what}.`,
    zh: `该恢复点不包含 ${what}。`,
    remedy: {
      en: 'Check the name of the database, table or partition, or choose an earlier restore point.',
      zh: '请检查名称，或选择更早的恢复点。',
    },
  });

function versionFindings({ manifest, serverVersion: runs }: Source): Finding[] {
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

function nodeFindings({ offline, dataNodes, freeBytes }: Source, copies: number, bytes: number): Finding[] {
  const found: Finding[] = [];
  const running = dataNodes.length - offline.length;
  if (offline.length > 0) {
    const text = {
      en: `These data nodes are not running: ${offline.join(', ')}. Each restored partition needs ${copies} running data nodes, one for each replica.`,
      zh: `以下数据节点未运行：${offline.join('、')}。每个恢复的分区需要 ${copies} 个运行中的数据节点。`,
      remedy: { en: 'Start the nodes on the Overview tab.', zh: '请在“概览”页启动这些节点。' },
    };
    found.push(
      running < copies ? finding.error('RESTORE-OFFLINE', text) : finding.warning('RESTORE-OFFLINE', text),
    );
  }
  if (freeBytes !== undefined && bytes * copies > freeBytes) {
    found.push(
      finding.error('RESTORE-SPACE', {
        en: `The restored data needs ${formatBytes(bytes * copies)}, including all replicas, but the data nodes have only ${formatBytes(freeBytes)} free.`,
        zh: `恢复的数据连同副本共需 ${formatBytes(bytes * copies)}，而数据节点的可用空间为 ${formatBytes(freeBytes)}。`,
        remedy: {
          en: 'Free up disk space, or restore fewer tables or partitions.',
          zh: '请释放磁盘空间，或缩小恢复范围。',
        },
      }),
    );
  }
  return found;
}

const badDirectory = finding.error('RESTORE-DIRECTORY', {
  en: 'The temporary directory must be an absolute path outside the restore point’s directory. The path cannot contain “..”, quotes or backslashes.',
  zh: '临时目录必须是恢复点之外的绝对路径，且不能包含“..”、引号或反斜杠。',
});

/** Returns the findings about reading a restore point on this cluster. `bytes` is the most that will be restored at one time. */
export function sourceFindings(
  cluster: ResolvedCluster,
  { database }: SourceInput,
  source: Source,
  bytes: number,
): Finding[] {
  const { manifest, directory, point } = source;
  if (database && !manifest.databases.some(({ path }) => path === database)) return [notInPoint(database)];
  const isBad =
    !/^\/[^"'\\\p{Cc}]*$/u.test(directory) ||
    directory.split('/').includes('..') ||
    `${directory}/`.replace(/\/(\.?\/)+/g, '/').startsWith(`${point.path}/`);
  const copies = placementsOf(cluster.spec).reduce((sum, placement) => sum + placement.copies, 0);
  return [
    ...(isBad ? [badDirectory] : []),
    ...versionFindings(source),
    ...nodeFindings(source, copies, bytes),
  ];
}

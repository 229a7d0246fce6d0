// What follows from the loss of some hosts, and what is lost with them. Pure.
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import { losesMajority } from '@/lib/core/topology/change-nodes-gone';
import { holdsData } from '@/lib/core/topology/roles';
import { listed, mayHoldAll, utc } from '@/lib/table-backups/controller-recovery/losses';
import type { SavedTable } from './backups';

export interface Loss {
  /** The addresses of all lost hosts, including those declared earlier. */
  hosts: string[];
  saved: SavedTable[];
  /** The tables that Deck last saw. */
  tables: string[];
  files: { host: string; paths: string[] }[];
}

const replacement = finding.info('LOST-NEXT-REPLACE', {
  en: 'The cluster’s metadata survives. Scheduled jobs, stream data and backups that only the lost hosts had are gone.',
  zh: '集群的元数据仍然完好。仅存于丢失主机上的定时作业、流数据和备份无法找回。',
  remedy: { en: 'Next, replace each lost host with a spare.', zh: '下一步：用备用主机替换每台丢失的主机。' },
});

const recovery = finding.warning('LOST-NEXT-RECOVER', {
  en: 'The only copy of the cluster’s metadata is lost. Accounts and scheduled jobs go back to their last backup.',
  zh: '集群唯一的一份元数据已丢失。账户和定时作业将回到最近一次备份时的状态。',
  remedy: {
    en: 'Next, recover onto a spare host. That review lists which rows come back.',
    zh: '下一步：恢复到备用主机。届时的检查会列出可以找回哪些数据。',
  },
});

const newCluster = ({ files }: Loss): Finding =>
  finding.warning('LOST-NEXT-NEW-CLUSTER', {
    en: 'This cluster cannot serve again without these hosts, because too few controllers are left. Scheduled jobs and stream data do not carry over to a new cluster. Deck leaves the listed files on the surviving hosts as they are.',
    zh: '剩余的控制节点不足，缺少这些主机，本集群无法再提供服务。定时作业和流数据不会带到新集群。Deck 不会改动幸存主机上的所列文件。',
    seen: files.flatMap(({ host, paths }) => paths.map((path) => `${host}:${path}`)).join('\n'),
    remedy: {
      en: 'Next, deploy a new cluster, and restore any table backups into it. Preserve the listed directories: DolphinDB’s support may be able to recover more rows from them.',
      zh: '下一步：部署新集群，并将现有的库表备份恢复到其中。请保留所列目录，DolphinDB 技术支持或许能从中找回更多数据。',
    },
  });

const lastReplicas = finding.warning('LOST-LAST-REPLICAS', {
  en: 'The lost hosts may have had every replica of some partitions.',
  zh: '部分分区的所有副本可能都在丢失的主机上。',
  remedy: {
    en: 'Once the hosts are replaced, restore the affected tables from a table backup.',
    zh: '替换主机后，请从库表备份恢复受影响的表。',
  },
});

const keepDisks = {
  en: 'Keep the disks of all hosts for DolphinDB’s support, or load the missing rows from their source again.',
  zh: '请保留所有主机的磁盘以便 DolphinDB 技术支持处理，或从数据源重新导入缺失的数据。',
};

function backupFindings({ saved, tables }: Loss): Finding[] {
  const times = new Map(
    saved.map(({ database, table, backup }) => [`${database}/${table}`, utc(backup.takenAt.toISOString())]),
  );
  const [newest] = times.values();
  if (!newest)
    return [
      finding.warning('LOST-NO-BACKUP', {
        en: 'No table backup can be read without these hosts, so Deck cannot restore any rows.',
        zh: '缺少这些主机后没有可读取的库表备份，Deck 无法恢复任何数据。',
        remedy: keepDisks,
      }),
    ];
  const unsaved = tables.filter((name) => !times.has(name));
  const since = finding.warning('LOST-SINCE-BACKUP', {
    en: `The newest readable restore point is from ${newest}. A restored table lacks every row that was written after its backup.`,
    zh: `最新的可读恢复点创建于 ${newest}。恢复后的表不含其备份之后写入的数据。`,
    seen: listed([...times].map(([name, time]) => `${name}: ${time}`)),
    remedy: keepDisks,
  });
  const without = finding.warning('LOST-NO-BACKUP', {
    en: `The newest readable backups lack ${counted(unsaved.length, 'table')}.`,
    zh: `最新的可读备份中缺少 ${unsaved.length} 张表。`,
    seen: listed(unsaved),
    remedy: keepDisks,
  });
  return unsaved.length > 0 ? [since, without] : [since];
}

export function outlookOf(
  { spec, containerized }: Pick<ResolvedCluster, 'spec' | 'containerized'>,
  loss: Loss,
): Finding[] {
  const losesMetadata = losesMajority(spec, loss.hosts);
  // A recovery needs every other host.
  const isRecoverable = !spec.ha && !containerized && loss.hosts.length === 1;
  if (losesMetadata && !isRecoverable) return [newCluster(loss), ...backupFindings(loss)];
  const holders = spec.nodes.flatMap((node) =>
    holdsData(node) && loss.hosts.includes(node.host) ? node.alias : [],
  );
  return [
    losesMetadata ? recovery : replacement,
    ...(mayHoldAll(spec, holders) ? [lastReplicas, ...backupFindings(loss)] : []),
  ];
}

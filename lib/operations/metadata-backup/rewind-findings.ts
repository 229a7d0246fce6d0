// What older metadata or an older version means for jobs, streams and replication. Pure.

import {
  activeJobs,
  listed,
  persistedTables,
  replicationRole,
  settingIn,
} from '@/lib/cluster/backup-files/lasting-work';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasArrived, type Since } from '@/lib/protocols/dolphindb/releases';

const savedOffsets = ({ streaming }: Workload): string[] =>
  streaming?.subscriptions.filter(({ persistOffset }) => persistOffset).map(({ topic }) => topic) ?? [];

/** Returns the findings of a restore or rollback that puts older metadata back. */
export function rewindFindings(works: Workload[], clusterCfg: string): Finding[] {
  const role = replicationRole(clusterCfg);
  return [
    finding.warning('RESTORE-JOBS', {
      en: 'Scheduled jobs return to their state in the backup. Any of the listed jobs that were created since then disappear, and deleted jobs run again. A node does not start if such a job needs a plugin that the node no longer loads.',
      zh: '定时作业将回到备份时的状态：所列作业中在备份后创建的会消失，已删除的作业会重新执行。若这些作业依赖的插件已不再加载，节点将无法启动。',
      seen: listed(works, activeJobs),
      why: {
        en: 'Scheduled jobs depend on the RSA keys in the keys directory. Deck restores the keys if the backup has them, and otherwise keeps the current ones.',
        zh: '定时作业依赖 keys 目录中的 RSA 密钥。备份含密钥时 Deck 会一并恢复，否则保留当前密钥。',
      },
      remedy: {
        en: 'Keep the scripts that created the jobs, and check the scheduled jobs afterwards.',
        zh: '请保留创建作业的脚本，并在完成后核对定时作业。',
      },
    }),
    finding.warning('RESTORE-STREAMS', {
      en: 'Persisted stream tables and saved subscription offsets are not in the backup, and stay as they are. A subscription will not write again the rows that DFS tables lose.',
      zh: '持久化流数据表和已保存的订阅偏移量不在备份中，将保持现状。订阅不会重新写入分布式表因此丢失的数据。',
      seen: listed(works, (work) => [...persistedTables(work), ...savedOffsets(work)]),
      remedy: {
        en: 'To fill the gap, subscribe from an earlier offset while the stream tables still have those rows.',
        zh: '如需补齐，请趁流数据表仍保留这些数据，从更早的偏移量重新订阅。',
      },
    }),
    finding.warning('RESTORE-REPLICATION', {
      en: 'This cluster takes part in asynchronous replication. Its progress goes back to the backup, but the other cluster’s does not. Replication may stop, skip tasks or repeat them.',
      zh: '本集群参与异步复制。其复制进度将回到备份时，而对端集群不变，复制可能中止、跳过或重复执行任务。',
      seen: role ? `clusterReplicationMode=${role}` : '',
      accept: 'read',
      remedy: {
        en: 'Stop the master’s writers first. Afterwards, check replication on the Data → Streams page and compare the clusters’ tables. You may have to fill the slave again from a table backup.',
        zh: '请先停止向主集群写入。完成后在“数据 → 流数据”页检查异步复制，并比对两个集群的表，必要时用库表备份重建从集群的数据。',
        targets: ['page streams'],
      },
    }),
  ].filter(({ seen }) => seen);
}

export const NEW_HA_STREAMING: Since = ['2.00.18', '3.00.5'];

/** Warns if a rollback returns to the older implementation of HA streaming. */
export function olderStreamingFindings(current: string, older: string, clusterCfg: string): Finding[] {
  const crosses = hasArrived(current, NEW_HA_STREAMING) && !hasArrived(older, NEW_HA_STREAMING);
  if (!crosses || !settingIn(clusterCfg, 'streamingRaftGroups')) return [];
  return [
    finding.warning('ROLLBACK-HA-STREAMS', {
      en: `DolphinDB ${older} uses different topics and a different Raft log directory for high-availability streaming. It may not find the offsets and rows that ${current} saved.`,
      zh: `DolphinDB ${older} 的流数据高可用使用不同的 topic 格式和 Raft 日志目录，可能找不到 ${current} 保存的偏移量和数据。`,
      accept: 'read',
      remedy: {
        en: 'Stop the writers, let the subscribers catch up and note their offsets. After the rollback, check the stream tables and subscribe with those offsets.',
        zh: '请停止写入，等待订阅端处理完毕并记下偏移量。回退后检查流数据表，再按这些偏移量重新订阅。',
      },
    }),
  ];
}

// What forbids a drop. The review and every batch use the same findings.
import { undated } from '@/lib/cluster/time-partitions/doubts';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, joinTexts } from '@/lib/core/text';
import type { Replication } from '@/lib/partitions/loss/types';
import type { ListedChunk } from '@/lib/protocols/dolphindb/replicas';

const EXAMPLES = 10;

export function schemeFindings(
  { database, scheme, dates, doubt }: DatedDatabase,
  unclear: string[] = [],
): Finding[] {
  if (!dates && !doubt)
    return [
      finding.error('DROP-NO-DATES', {
        ...joinTexts(undated({ database, scheme }), {
          en: 'Deck drops by age only from VALUE and RANGE partitions of dates.',
          zh: 'Deck 只能按时间删除日期的 VALUE 或 RANGE 分区。',
        }),
        remedy: {
          en: 'Delete the old rows with a delete statement instead.',
          zh: '请改用 delete 语句删除旧数据。',
        },
      }),
    ];
  if (!doubt && unclear.length === 0) return [];
  return [
    finding.error('DROP-SCHEME-UNCLEAR', {
      en: `Deck cannot read the partitions of ${database} with certainty, so it drops none. ${doubt?.en ?? 'Some have an unusual path, or belong to no table that Deck can find.'}`,
      zh: `Deck 无法准确识别 ${database} 的分区，因此不会删除任何分区。${doubt?.zh ?? '部分分区的路径异常，或找不到其所属的表。'}`,
      ...(unclear.length > 0 && { seen: unclear.slice(0, EXAMPLES).join('\n') }),
      remedy: {
        en: 'Back up the database, check its scheme with schema(), and call dropPartition yourself.',
        zh: '请先备份该数据库，用 schema() 核对分区方案，再自行调用 dropPartition。',
      },
    }),
  ];
}

export function roleFindings(role: Replication['role']): Finding[] {
  if (role === 'slave')
    return [
      finding.error('DROP-ON-SLAVE', {
        en: 'This cluster is a replication slave. Dropping partitions here would make it differ from its master.',
        zh: '该集群是异步复制的从集群，在此删除分区会导致与主集群的数据不一致。',
        remedy: {
          en: 'Drop the partitions on the master cluster. Replication then drops them here.',
          zh: '请在主集群上删除这些分区，异步复制会将删除操作同步到本集群。',
        },
      }),
    ];
  if (role !== 'unknown') return [];
  return [
    finding.error('DROP-REPLICATION-UNKNOWN', {
      en: 'Deck could not read clusterReplicationMode, so it cannot rule out that this cluster is a replication slave.',
      zh: 'Deck 无法读取 clusterReplicationMode，不能排除该集群是异步复制的从集群。',
      remedy: {
        en: 'Check that the nodes respond and that Deck’s DolphinDB account is an administrator, then try again.',
        zh: '请确认各节点响应正常，且 Deck 使用的 DolphinDB 账户是管理员，然后重试。',
      },
    }),
  ];
}

/** A write is no fault. Without force, `dropPartition` needs as many replicas as the factor. */
function isUnsound({ state, version, replicas }: ListedChunk, factor: number): boolean {
  if (state === 'CONSTRUCTING') return false;
  const isBad = replicas.some((each) => each.corrupted || each.version !== version);
  return state !== 'COMPLETE' || isBad || replicas.length < factor;
}

/** `moving` has the ids of the chunks with an open task. */
export function replicaFindings(listed: ListedChunk[], moving: Set<string>, factor: number): Finding[] {
  const seen = (chunks: ListedChunk[]): string =>
    chunks
      .slice(0, EXAMPLES)
      .map(({ path }) => path)
      .join('\n');
  const busy = listed.filter(({ id, state }) => moving.has(id) || state === 'RECOVERING');
  if (busy.length > 0)
    return [
      finding.error('DROP-REPLICAS-MOVING', {
        en: `DolphinDB is recovering, rebalancing or moving to cold storage ${counted(busy.length, 'partition')} that this drop would take.`,
        zh: `待删除的分区中有 ${busy.length} 个正在恢复、再平衡或迁移到冷存储。`,
        seen: seen(busy),
        remedy: {
          en: 'Wait until the tasks under Data → Replicas have ended, then try again.',
          zh: '请等待“数据 → 副本”页中的任务结束后重试。',
          targets: ['page replicas'],
        },
      }),
    ];
  const unsound = listed.filter((chunk) => isUnsound(chunk, factor));
  if (unsound.length === 0) return [];
  const cold = unsound.filter(({ readOnly }) => readOnly);
  if (cold.length > 0)
    return [
      finding.error('DROP-COLD-REPLICAS', {
        en: `A replica is missing or damaged in ${counted(cold.length, 'cold partition')} that this drop would take. DolphinDB does not repair cold partitions, and Deck never forces a drop.`,
        zh: `待删除的冷存储分区中有 ${cold.length} 个存在缺失或损坏的副本。DolphinDB 不会修复冷存储分区，Deck 也不会强制删除。`,
        seen: seen(cold),
        remedy: {
          en: 'Bring back the node or the cold volume that holds the replica. If it is permanently lost, call dropPartition with forceDelete=true for these partitions yourself, then try again.',
          zh: '请恢复保存该副本的节点或冷存储卷。若已无法恢复，请自行对这些分区调用 dropPartition 并指定 forceDelete=true，然后重试。',
        },
      }),
    ];
  return [
    finding.error('DROP-REPLICAS-UNSOUND', {
      en: `A replica is offline, missing, stale or corrupted in ${counted(unsound.length, 'partition')} that this drop would take. Deck never forces a drop.`,
      zh: `待删除的分区中有 ${unsound.length} 个存在离线、缺失、过期或损坏的副本。Deck 不会强制删除。`,
      seen: seen(unsound),
      remedy: {
        en: 'Start all data nodes, and repair the replicas under Data → Replicas. Then try again.',
        zh: '请启动所有数据节点，并在“数据 → 副本”页修复副本，然后重试。',
        targets: ['page replicas'],
      },
    }),
  ];
}

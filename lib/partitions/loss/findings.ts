import type { Span } from '@/lib/cluster/time-partitions/types';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes } from '@/lib/core/format/units';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted, type Text } from '@/lib/core/text';
import type { Amount, Loss, NotHeld } from './types';

const dayOf = (time: number): string => new Date(time).toISOString().slice(0, 10);

function datesOf({ start, end }: Span): Text {
  const first = dayOf(start);
  const last = dayOf(end - 1);
  return first === last ? { en: first, zh: first } : { en: `${first} to ${last}`, zh: `${first} 至 ${last}` };
}

/** Such as "3 partitions, 2026-01-01 to 2026-01-03, 1,200 rows, 4 MB". */
export function amountWords({ partitions, rows, hotBytes, coldBytes, span }: Amount): Text {
  const dates = span && datesOf(span);
  const size = formatBytes(hotBytes + coldBytes);
  const parts = (...all: (string | undefined)[]): string[] => all.flatMap((each) => each ?? []);
  const rowCount = `${grouped(rows)} ${rows === 1 ? 'row' : 'rows'}`;
  return {
    en: parts(counted(partitions, 'partition'), dates?.en, rowCount, size).join(', '),
    zh: parts(`${partitions} 个分区`, dates?.zh, `${grouped(rows)} 行`, size).join('，'),
  };
}

function tablesFinding({ tables }: Loss): Finding {
  const lines = (locale: 'en' | 'zh', colon: string): string =>
    tables.map((table) => `\n${table.name}${colon}${amountWords(table)[locale]}`).join('');
  return finding.info('LOSS-TABLES', {
    en: `These tables lose data. The sizes include all replicas.${lines('en', ': ')}`,
    zh: `以下表的数据将被删除，大小包含全部副本。${lines('zh', '：')}`,
    remedy: { en: 'Check the tables and dates before you confirm.', zh: '确认前请核对表和日期。' },
  });
}

const coldFinding = ({ coldBytes }: Loss): Finding =>
  finding.info('LOSS-COLD', {
    en: `${formatBytes(coldBytes)} of this data is in cold storage. DolphinDB deletes those copies too, including objects in S3.`,
    zh: `其中 ${formatBytes(coldBytes)} 位于冷存储，DolphinDB 会一并删除，包括 S3 中的对象。`,
    remedy: {
      en: 'Do not rely on cold storage as an archive of these partitions.',
      zh: '请勿将冷存储当作这些分区的归档。',
    },
  });

/** Empty unless other clusters lose the partitions too, or might. */
export function replicationFindings({
  database,
  replication,
}: Pick<Loss, 'database' | 'replication'>): Finding[] {
  const { role, isReplicated, slaves } = replication;
  if (role === 'none' || role === 'slave' || isReplicated === false) return [];
  const named = slaves?.length
    ? { en: `Their controllers: ${slaves.join('; ')}.`, zh: `其控制节点：${slaves.join('；')}。` }
    : { en: 'Deck cannot tell which clusters those are.', zh: 'Deck 无法确定具体是哪些集群。' };
  return [
    finding.warning('LOSS-REPLICATED', {
      en: isReplicated
        ? `${database} is replicated, so expect the slave clusters to lose these partitions too. ${named.en}`
        : `Deck could not find out whether ${database} is replicated. If it is, expect the slave clusters to lose these partitions too.`,
      zh: isReplicated
        ? `${database} 已开启异步复制，从集群中的这些分区预计也会被删除。${named.zh}`
        : `Deck 无法确定 ${database} 是否开启了异步复制。若已开启，从集群中的这些分区预计也会被删除。`,
      accept: 'read',
      covers: isReplicated ? ['replicated', ...(slaves ?? [])] : ['unknown'],
      remedy: {
        en: 'Check that nobody needs these dates on a slave cluster. A slave is not a backup of them.',
        zh: '请确认从集群上无人需要这些日期的数据。从集群不能作为这些数据的备份。',
      },
    }),
  ];
}

/** Names the tables and months that have no backup. */
export function notHeldWords(notHeld: NotHeld[]): Text {
  const range = ({ months, lastMonth }: NotHeld, to: string): string =>
    [...new Set([months[0], lastMonth ?? months.at(-1)])].join(to);
  return {
    en: notHeld
      .map((each) => `${each.table} (${counted(each.partitions, 'partition')}, ${range(each, ' to ')})`)
      .join(', '),
    zh: notHeld
      .map((each) => `${each.table}（${each.partitions} 个分区，${range(each, ' 至 ')}）`)
      .join('、'),
  };
}

/** Says what is left of the partitions that no restore point holds as they are. */
function prospectOf({ unreadPoints, olderPoints: [older] = [] }: Loss): Text {
  const unread = unreadPoints.join(', ');
  if (unread)
    return {
      en: `It could not read ${unread}, so you may be unable to get them back.`,
      zh: `Deck 无法读取 ${unread}，删除后可能无法找回。`,
    };
  if (older)
    return {
      en: `Restore point ${older} may have an older copy of some. Do not rely on it, because any later changes would be lost.`,
      zh: `恢复点 ${older} 中可能有其中部分分区的较旧副本。请勿依赖该副本，此后的变更都将丢失。`,
    };
  return { en: 'Once they are deleted, Deck cannot bring them back.', zh: '删除后 Deck 无法找回这些数据。' };
}

export const deletesOf = ({ notHeld }: Loss): Question['deletes'] => (notHeld.length > 0 ? 'rows' : 'copies');

function backupFindings(loss: Loss): Finding[] {
  const { restorePoints, notHeld } = loss;
  const pinned = restorePoints.map(({ id, tables, partitions }) =>
    finding.info('LOSS-PINNED', {
      en: `The verified restore point ${id} holds ${counted(partitions, 'partition')} of ${tables.join(', ')} as they are now. Deck pins it, so that it does not expire.`,
      zh: `已校验的恢复点 ${id} 保存了 ${tables.join('、')} 的 ${partitions} 个分区的当前数据。Deck 会锁定该恢复点，使其不会过期。`,
      remedy: {
        en: 'When you no longer need the data, an administrator can unpin it under Backups → Restore points. It uses disk space until then.',
        zh: '不再需要这些数据时，可由管理员在“备份 → 恢复点”页解除锁定。在此之前它会一直占用磁盘空间。',
        targets: ['page restore-points'],
      },
    }),
  );
  if (notHeld.length === 0) return pinned;
  const what = notHeldWords(notHeld);
  const prospect = prospectOf(loss);
  return [
    finding.warning('LOSS-NOT-BACKED-UP', {
      en: `Deck found no verified restore point that holds these partitions as they are now: ${what.en}. ${prospect.en}`,
      zh: `Deck 未找到保存了以下分区当前数据的已校验恢复点：${what.zh}。${prospect.zh}`,
      accept: 'read',
      deletes: 'rows',
      covers: [digestOf(notHeld)],
      remedy: {
        en: 'Back up the database first: on the Backups tab, run a policy that covers these tables. Then review this operation again.',
        zh: '请先备份该数据库：在“备份”页执行包含这些表的备份策略，然后重新检查此操作。',
        targets: ['operation table-backup', 'page backup-policies'],
      },
    }),
    ...pinned,
  ];
}

/** Returns the hazards and notes of a loss, or nothing if it has no partitions. The caller asks for the typed word. */
export function lossFindings(loss: Loss): Finding[] {
  if (loss.partitions === 0) return [];
  return [
    ...backupFindings(loss),
    ...replicationFindings(loss),
    ...(loss.tables.length > 0 ? [tablesFinding(loss)] : []),
    ...(loss.coldBytes > 0 ? [coldFinding(loss)] : []),
  ];
}

// What the review says about a retention that can be set. Pure.

import { retentionLimit } from '@/lib/cluster/time-partitions/expiry';
import { dayOf } from '@/lib/cluster/time-partitions/spans';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import type { Text } from '@/lib/core/text';
import { amountOf } from '../loss/amounts';
import { amountWords, deletesOf, lossFindings } from '../loss/findings';
import type { Loss } from '../loss/types';
import { periodText } from './blockers';
import { policyText, type RetentionChange } from './change';

const scope: Text = {
  en: 'The policy covers the whole database, including tables that are created later. DolphinDB keeps deleting partitions as they age, also during change freezes. It has no documented way to turn a policy off.',
  zh: '该策略作用于整个数据库，包括今后创建的表。DolphinDB 会持续删除到期的分区，变更冻结期间也不例外。文档中没有关闭保留策略的方法。',
};

function headline(database: string, { before, after }: RetentionChange): Text {
  const period = periodText(after.hours);
  const was = before ? periodText(before.hours) : { en: 'for ever', zh: '永久' };
  const cold = after.hoursToCold && periodText(after.hoursToCold);
  return {
    en: `${database} will keep its data for ${period.en} instead of ${was.en}.${cold ? ` Data still moves to cold storage after ${cold.en}.` : ''}`,
    zh: `${database} 的保留时间将改为 ${period.zh}（原为${before ? ' ' : ''}${was.zh}）。${cold ? `数据仍在 ${cold.zh}后迁入冷存储。` : ''}`,
  };
}

function soonText({ isLonger }: RetentionChange, loss: Loss): Text {
  if (loss.partitions === 0)
    return { en: 'No partition is due for deletion now.', zh: '目前没有会被立即删除的分区。' };
  const { en, zh } = amountWords(loss);
  return isLonger
    ? {
        en: `DolphinDB looks ten days past the retention, so it will now find and delete old data that it has overlooked: ${en}.`,
        zh: `DolphinDB 只检查超过保留时间 10 天以内的数据，延长后它会发现并删除此前遗漏的旧数据：${zh}。`,
      }
    : { en: `DolphinDB will soon delete ${en}.`, zh: `DolphinDB 很快会删除：${zh}。` };
}

function confirmation(database: string, change: RetentionChange, loss: Loss): Finding {
  const head = headline(database, change);
  const seen = `${policyText(change.before)} → ${policyText(change.after)}`;
  if (!change.deletes)
    return finding.warning('RETENTION-LENGTHENS', {
      en: `${head.en} ${scope.en}`,
      zh: `${head.zh}${scope.zh}`,
      seen,
      accept: 'read',
      // Not routine, because the shared confirmation would also accept a policy that has changed since.
      covers: [`${database}: ${seen}`],
      remedy: {
        en: 'Check that the disks have room for the longer period. Data that has been deleted does not come back.',
        zh: '请确认磁盘空间足以容纳更长时间的数据。已删除的数据不会恢复。',
      },
    });
  const soon = soonText(change, loss);
  return finding.warning('RETENTION-DELETES', {
    en: `${head.en} ${soon.en} ${scope.en}`,
    zh: `${head.zh}${soon.zh}${scope.zh}`,
    seen,
    accept: 'word',
    word: database,
    covers: [
      `${database}: ${seen}`,
      digestOf(loss.tables.map(({ name, partitions, rows }) => [name, partitions, rows])),
    ],
    deletes: deletesOf(loss),
    remedy: {
      en: 'Check that no table needs older data.',
      zh: '请确认所有表都不再需要更早的数据。',
    },
  });
}

function replicated({ database, replication }: Loss, { deletes }: RetentionChange): Finding[] {
  const { role, isReplicated, slaves = [] } = replication;
  if (role === 'none' || isReplicated === false) return [];
  const list = slaves.join('; ');
  return [
    finding.warning('RETENTION-REPLICATED', {
      en: `${database} ${isReplicated ? 'is' : 'may be'} replicated to other clusters${list && ` (${list})`}. They do not get this policy. DolphinDB does not document whether they lose the partitions that it deletes.`,
      zh: `${database} ${isReplicated ? '会' : '可能会'}被异步复制到其他集群${list && `（${list}）`}。保留策略不会复制到从集群。DolphinDB 文档未说明到期删除的分区是否也会从从集群中删除。`,
      ...(deletes && { accept: 'read', covers: ['replicated', ...slaves] }),
      remedy: {
        en: 'Expect the slave clusters to lose these partitions too, and watch their disks in case they keep them.',
        zh: '请按从集群也会删除这些分区做好准备，同时关注其磁盘用量，以防这些分区被保留。',
      },
    }),
  ];
}

function overlookedNote({ now }: DatedDatabase, { overlooked, after }: RetentionChange): Finding[] {
  if (overlooked.length === 0) return [];
  const { en, zh } = amountWords(amountOf(overlooked));
  const limit = dayOf(retentionLimit(after, now));
  return [
    finding.warning('RETENTION-OVERLOOKED', {
      en: `Some data is more than ten days past this retention: ${en}. According to DolphinDB’s manual, it stays.`,
      zh: `部分数据已超过该保留时间 10 天以上：${zh}。根据 DolphinDB 文档，这些数据不会被自动删除。`,
      remedy: {
        en: `To free its space, drop the partitions before ${limit}.`,
        zh: `如需释放其空间，请删除 ${limit} 之前的分区。`,
        targets: ['operation drop-partitions before'],
      },
    }),
  ];
}

function regainedNote({ regained, after }: RetentionChange): Finding[] {
  const amount = amountOf(regained);
  if (!amount.span) return [];
  const { en, zh } = amountWords(amount);
  const first = dayOf(amount.span.start + after.hours * 3_600_000);
  return [
    finding.warning('RETENTION-COVERS-AGAIN', {
      en: `Old data that DolphinDB has overlooked comes under the policy again: ${en}. It is deleted as it reaches the new retention, from ${first}.`,
      zh: `此前被 DolphinDB 遗漏的旧数据将重新受保留策略管理：${zh}。这些数据会从 ${first} 起陆续到期并被删除。`,
      remedy: {
        en: 'To keep it for longer, give a longer retention or back it up before then.',
        zh: '如需保留更久，请设置更长的保留时间，或在此之前备份。',
        targets: ['field days'],
      },
    }),
  ];
}

export const retentionFindings = (db: DatedDatabase, change: RetentionChange, loss: Loss): Finding[] => [
  confirmation(db.database, change, loss),
  // A drop is known to replicate, and an expiry is not.
  ...lossFindings({ ...loss, replication: { role: 'none' } }),
  ...replicated(loss, change),
  ...overlookedNote(db, change),
  ...regainedNote(change),
];

import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import { amountOf } from '@/lib/partitions/loss/amounts';
import { amountWords, deletesOf, lossFindings } from '@/lib/partitions/loss/findings';
import type { Loss } from '@/lib/partitions/loss/types';
import type { DropFacts } from './facts';
import { roleFindings, schemeFindings } from './obstacles';
import { fingerprintOf, type Selection } from './selection';

function dateFindings({ database, now }: DatedDatabase, { chunks }: Selection, before: string): Finding[] {
  const today = new Date(now).toISOString().slice(0, 10);
  if (before > today)
    return [
      finding.error('DROP-FUTURE', {
        en: `${before} is in the future. On the cluster it is ${today}, and Deck does not drop today’s data.`,
        zh: `${before} 是未来的日期。集群当前日期为 ${today}，Deck 不会删除当天的数据。`,
        remedy: { en: `Choose ${today} or an earlier date.`, zh: `请选择 ${today} 或更早的日期。` },
      }),
    ];
  if (chunks.length > 0) return [];
  return [
    finding.error('DROP-NOTHING', {
      en: `No partition of ${database} lies wholly before ${before}, so there is nothing to drop.`,
      zh: `${database} 中没有完全早于 ${before} 的分区，无需删除。`,
      remedy: { en: 'Choose a later date.', zh: '请选择更晚的日期。' },
    }),
  ];
}

function emptiedFindings(db: DatedDatabase, { chunks }: Selection, loss: Loss): Finding[] {
  const going = new Set(chunks.map(({ id }) => id));
  const staying = new Set(
    db.chunks.flatMap(({ id, tables }) =>
      going.has(id) ? [] : tables.flatMap(({ name, rows }) => (rows > 0 ? name : [])),
    ),
  );
  const emptied = loss.tables.flatMap(({ name, rows }) => (rows > 0 && !staying.has(name) ? name : []));
  if (emptied.length === 0) return [];
  return [
    finding.warning('DROP-ALL-ROWS', {
      en: `No rows will be left in ${emptied.join(', ')}.`,
      zh: `${emptied.join('、')} 中将不再有任何数据。`,
      accept: 'read',
      covers: emptied,
      remedy: {
        en: 'To keep the newest rows, choose an earlier date.',
        zh: '如需保留最新的数据，请选择更早的日期。',
      },
    }),
  ];
}

function keptFindings(
  { dimensionTables }: DatedDatabase,
  { straddling }: Selection,
  before: string,
): Finding[] {
  const amount = amountWords(amountOf(straddling));
  return [
    straddling.length > 0 &&
      finding.info('DROP-REACHES-PAST', {
        en: `Deck keeps the partitions that begin before ${before} but do not end by then: ${amount.en}.`,
        zh: `起始早于 ${before}、但跨越该日期的分区将被保留：${amount.zh}。`,
        remedy: {
          en: 'To drop them too, choose the day after their last date.',
          zh: '如需一并删除，请选择这些分区最后一天的次日。',
        },
      }),
    dimensionTables.length > 0 &&
      finding.info('DROP-DIMENSION-TABLES', {
        en: `Dimension tables have no partitions by date, and keep all their rows: ${dimensionTables.join(', ')}.`,
        zh: `维度表不按日期分区，其数据将全部保留：${dimensionTables.join('、')}。`,
        remedy: {
          en: 'To remove their old rows, use a delete statement.',
          zh: '如需清理其中的旧数据，请使用 delete 语句。',
        },
      }),
  ].filter((each) => each !== false);
}

/** Its token changes with the partitions and their versions, so it confirms only what the user saw. */
function confirmation(loss: Loss, { tables }: Selection, before: string): Finding {
  const amount = amountWords(loss);
  return finding.warning('DROP-PARTITIONS', {
    en: `Deck permanently deletes the data before ${before} from ${loss.database}: ${amount.en}. The partition scheme stays.`,
    zh: `Deck 将永久删除 ${loss.database} 中 ${before} 之前的数据：${amount.zh}。分区方案保持不变。`,
    accept: 'word',
    word: loss.database,
    covers: [fingerprintOf(tables)],
    deletes: deletesOf(loss),
    remedy: {
      en: 'If one of these partitions is written or added after your review, your confirmation no longer counts.',
      zh: '若在您检查之后这些分区有写入或新增，之前的确认即失效。',
    },
  });
}

export function dropFindings({ obstacles, found }: DropFacts, before: string): Finding[] {
  if (!found) return obstacles;
  const { db, selection, loss } = found;
  const unseen = unseenNodeFindings({ unknown: [], silent: db.missed.map(({ node }) => node) });
  const scheme = schemeFindings(db, selection.unclear);
  const blockers = [...unseen, ...roleFindings(loss.replication.role), ...scheme];
  if (blockers.length > 0) return blockers;
  const kept = keptFindings(db, selection, before);
  const against = [...dateFindings(db, selection, before), ...obstacles];
  if (against.some(forbids)) return [...against, ...kept];
  return [
    confirmation(loss, selection, before),
    ...emptiedFindings(db, selection, loss),
    ...lossFindings(loss),
    ...against,
    ...kept,
  ];
}

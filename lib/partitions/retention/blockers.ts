// When a retention cannot be set. See https://docs.dolphindb.cn/zh/3.00.6/funcs/s/setRetentionPolicy.html. Pure.
import { undated } from '@/lib/cluster/time-partitions/doubts';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { grouped } from '@/lib/core/format/exact';
import { show } from '@/lib/core/show';
import { counted, joinTexts, type Remedy, type Text } from '@/lib/core/text';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { policyText, type RetentionChange } from './change';

/** A hundred years, which is far within the server's INT. */
const MAX_DAYS = 36_500;
const ABOVE_COLD_HOURS = 168;
const MONTHS_SINCE = '3.00.6';

export const periodText = (hours: number): Text =>
  hours % 24 === 0
    ? { en: counted(hours / 24, 'day'), zh: `${hours / 24} 天` }
    : { en: counted(hours, 'hour'), zh: `${hours} 小时` };

const dropInstead: Remedy = {
  en: 'To free space, drop the partitions before a date instead.',
  zh: '如需释放空间，请改为删除指定日期之前的分区。',
  targets: ['operation drop-partitions'],
};

function schemeBlocker(
  { database, scheme, dates, doubt, retention }: DatedDatabase,
  version: string,
): Finding | undefined {
  const name = show(database);
  const uncertain = (why: Text) =>
    finding.error('RETENTION-SCHEME-UNCERTAIN', {
      en: `Deck cannot tell with certainty what a retention would delete from ${name}. ${why.en}`,
      zh: `Deck 无法确切判断保留策略会删除 ${name} 的哪些数据。${why.zh}`,
      seen: policyText(retention),
      remedy: {
        en: 'Check the scheme with schema() on a data node, and set the policy there yourself.',
        zh: '请在数据节点上用 schema() 查看分区方案，并自行设置保留策略。',
      },
    });
  if (doubt) return uncertain(doubt);
  if (!dates)
    return finding.error('RETENTION-NO-DATES', {
      ...joinTexts(undated({ database: name, scheme }), {
        en: 'It cannot have a retention.',
        zh: '因此无法设置保留时间。',
      }),
      remedy: {
        en: 'Choose a database with VALUE partitions of dates.',
        zh: '请选择对日期使用 VALUE 分区的数据库。',
        targets: ['field database'],
      },
    });
  if (retention && retention.dimension !== dates.level)
    return uncertain({
      en: `Its policy goes by level ${retention.dimension}, but Deck reads its dates from level ${dates.level}.`,
      zh: `其保留策略依据第 ${retention.dimension} 层分区，而 Deck 从第 ${dates.level} 层读取日期。`,
    });
  const types = ['DATE', 'DATEHOUR', ...(hasArrived(version, [MONTHS_SINCE]) ? ['MONTH'] : [])];
  if (dates.kind === 'VALUE' && types.includes(dates.type)) return undefined;
  return finding.error('RETENTION-SCHEME-UNSUPPORTED', {
    en: `${name} has ${dates.kind} partitions of type ${dates.type}. DolphinDB documents retention only for partitions of one day or one hour, and from ${MONTHS_SINCE} of one month.`,
    zh: `${name} 采用 ${dates.type} 类型的 ${dates.kind} 分区。DolphinDB 文档只说明了按天、按小时的值分区的保留策略，${MONTHS_SINCE} 起还包括按月的值分区。`,
    seen: `version=${version}`,
    remedy: dropInstead,
  });
}

function periodBlocker(
  { database, dates }: DatedDatabase,
  { before, after }: RetentionChange,
): Finding | undefined {
  const { hours, hoursToCold } = after;
  const name = show(database);
  if (hours === before?.hours)
    return finding.error('RETENTION-UNCHANGED', {
      en: `${name} already keeps its data for ${periodText(hours).en}.`,
      zh: `${name} 的保留时间已经是 ${periodText(hours).zh}。`,
      remedy: { en: 'Give another retention.', zh: '请填写其他保留时间。', targets: ['field days'] },
    });
  if (hours > MAX_DAYS * 24)
    return finding.error('RETENTION-TOO-LONG', {
      en: `Deck sets a retention of at most ${grouped(MAX_DAYS)} days.`,
      zh: `Deck 最多可将保留时间设为 ${grouped(MAX_DAYS)} 天。`,
      remedy: {
        en: 'To keep all data, use that value, which is a hundred years.',
        zh: '如需保留全部数据，请使用该值（即一百年）。',
        targets: ['field days'],
      },
    });
  if (dates?.type === 'DATE' && hours % 24 !== 0)
    return finding.error('RETENTION-NOT-WHOLE-DAYS', {
      en: `${name} is partitioned by day, so its retention must be a whole number of days.`,
      zh: `${name} 按天分区，保留时间必须是整数天。`,
      remedy: {
        en: 'Give days, or a multiple of 24 hours.',
        zh: '请填写天数，或 24 的整数倍小时数。',
        targets: ['field days'],
      },
    });
  if (hoursToCold === undefined || hours - hoursToCold > ABOVE_COLD_HOURS) return undefined;
  const least = periodText(hoursToCold + ABOVE_COLD_HOURS);
  return finding.error('RETENTION-NEAR-COLD-AGE', {
    en: `${name} moves data to cold storage after ${periodText(hoursToCold).en}. DolphinDB needs a retention that is more than seven days longer.`,
    zh: `${name} 的数据在 ${periodText(hoursToCold).zh}后迁入冷存储，DolphinDB 要求保留时间比它长 7 天以上。`,
    remedy: {
      en: `Give a retention of more than ${least.en}.`,
      zh: `请填写大于 ${least.zh}的保留时间。`,
      targets: ['field days'],
    },
  });
}

/** The leader lists every partition's date, so a change that deletes nothing does not need the missing nodes. */
const incomplete = ({ missed }: DatedDatabase): Finding[] =>
  missed.map(({ node, why }) =>
    finding.error('RETENTION-NODE-MISSING', {
      en: `Data node ${node} is stopped or not responding, so Deck cannot count all the data that would be deleted.`,
      zh: `数据节点 ${node} 已停止或无响应，Deck 无法统计全部将被删除的数据。`,
      alias: node,
      why,
      remedy: {
        en: 'Start the node on the Overview tab, then try again.',
        zh: '请在“概览”页启动该节点后重试。',
        targets: ['page overview'],
      },
    }),
  );

export function retentionBlockers(db: DatedDatabase, change: RetentionChange, version: string): Finding[] {
  const blocker = schemeBlocker(db, version) ?? periodBlocker(db, change);
  if (blocker) return [blocker];
  return change.deletes ? incomplete(db) : [];
}

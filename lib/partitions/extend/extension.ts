// What an extension adds to a database, and what its review says. Pure.
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { grouped } from '@/lib/core/format/exact';
import { show } from '@/lib/core/show';
import { counted, type Text } from '@/lib/core/text';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import { type TimeKeys, timeOfKey, UNIT_MS } from '@/lib/protocols/dolphindb/time-levels';
import { gridOf, isReadable, keyAt, MAX_ADDED, missingKeys, wallText, yearAfter } from './keys';
import type { Addition, Width } from './types';

export interface Scheme {
  /** The node's own time. */
  now: WallTime;
  levels: TimeKeys[];
  /** `newValuePartitionPolicy` is `add` on the node that was asked. */
  addsValues: boolean;
}

const dayOf = (time: WallTime): string => wallText(time).slice(0, 10);

/** Returns the last day that must have partitions. */
export const lastDay = (until: string | undefined, now: WallTime): string => until ?? dayOf(yearAfter(now));

/** An addition's count is one more than `MAX_ADDED` if it exceeds that. */
export function additionsOf({ levels, now }: Scheme, until: string): (Addition & { origin: WallTime })[] {
  return levels.filter(isReadable).flatMap((each) => {
    const { keys, ...level } = each;
    const grid = gridOf(each, now);
    const added = missingKeys(each, grid, Date.parse(until) + UNIT_MS.DATE);
    const first = added[0];
    const last = added.at(-1);
    if (first === undefined || last === undefined) return [];
    const highest = timeOfKey(keys.at(-1) ?? '');
    const span =
      level.kind === 'RANGE'
        ? { start: highest, end: last }
        : { start: first, end: keyAt({ ...grid, origin: last }, 1) };
    const gaps = added.filter((key) => key < highest).length;
    return { ...level, ...grid, ...span, count: added.length, gaps };
  });
}

const UNITS = [
  [UNIT_MS.DATE, 'day', '天'],
  [UNIT_MS.DATEHOUR, 'hour', '小时'],
  [60_000, 'minute', '分钟'],
  [1000, 'second', '秒'],
] as const;

function widthText({ unit, size }: Width): Text {
  if (unit === 'month') return { en: counted(size, 'month'), zh: `${size} 个月` };
  const [ms, en, zh] = UNITS.find(([each]) => size % each === 0) ?? [1, 'millisecond', '毫秒'];
  return { en: counted(size / ms, en), zh: `${size / ms} ${zh}` };
}

function adds(name: string, { level, kind, type, width, count, gaps, start, end }: Addition): Finding {
  const each = widthText(width);
  return finding.info('EXTEND-ADDS', {
    en: `Deck adds ${counted(count, 'partition')} of ${each.en} to ${name}, for times from ${wallText(start)} until just before ${wallText(end)}.${gaps > 0 ? ` Gaps between existing values account for ${gaps} of them.` : ''}`,
    zh: `Deck 将为 ${name} 添加 ${count} 个分区，每个跨度 ${each.zh}，范围从 ${wallText(start)} 到 ${wallText(end)}（不含）。${gaps > 0 ? `其中 ${gaps} 个用于填补现有分区值之间的空缺。` : ''}`,
    why: {
      en: 'Existing partitions and their rows stay where they are. A new partition takes no space until it gets rows. Rows that were discarded or rejected earlier do not come back.',
      zh: '现有分区及其数据保持不动。新分区在写入数据前不占用空间。此前被丢弃或拒绝的数据不会恢复。',
    },
    seen: `${kind} ${type}, level=${level}`,
    remedy: {
      en: 'Afterwards, have writers and subscriptions call loadTable again, or they may still lose rows.',
      zh: '完成后，请让写入程序和订阅重新执行 loadTable，否则仍可能丢失数据。',
    },
  });
}

function tooMany(name: string, { level, kind, type, width, end }: Addition): Finding {
  // `end` is one partition past the limit.
  const latest = dayOf(keyAt({ origin: end, width }, -1) - UNIT_MS.DATE);
  return finding.error('EXTEND-TOO-MANY', {
    en: `${name} would need more than ${grouped(MAX_ADDED)} new partitions of ${widthText(width).en}, which is the most that one run adds. The latest date within that limit is ${latest}.`,
    zh: `${name} 需要添加超过 ${grouped(MAX_ADDED)} 个跨度为 ${widthText(width).zh}的分区，超出了单次任务的上限。上限内最晚可扩展到 ${latest}。`,
    seen: `${kind} ${type}, level=${level}`,
    remedy: {
      en: 'Choose that date or an earlier one. To go further, extend the partitions again afterwards.',
      zh: '请选择该日期或更早的日期。如需继续扩展，可在完成后再次操作。',
      targets: ['field until'],
    },
  });
}

export function extensionFindings(database: string, scheme: Scheme, until: string): Finding[] {
  const name = show(database);
  if (scheme.levels.length === 0)
    return [
      finding.error('EXTEND-NO-TIME-LEVEL', {
        en: `${name} has no VALUE or RANGE level whose keys are dates or times.`,
        zh: `${name} 没有以日期或时间为分区值的 VALUE 或 RANGE 分区。`,
        remedy: {
          en: 'Choose a database that is partitioned by time.',
          zh: '请选择按时间分区的数据库。',
          targets: ['field database'],
        },
      }),
    ];
  const unread = scheme.levels.find((level) => !isReadable(level));
  if (unread)
    return [
      finding.error('EXTEND-SCHEME-UNCERTAIN', {
        en: `Deck cannot read the time partitions of ${name} with certainty.`,
        zh: `Deck 无法确切解析 ${name} 的时间分区。`,
        seen: `${unread.kind} ${unread.type}, level=${unread.level}: ${show(unread.keys.slice(0, 3).join(', '))} …`,
        remedy: {
          en: 'Check the scheme with schema() on a data node, and add the partitions there yourself.',
          zh: '请在数据节点上用 schema() 查看分区方案，并自行添加分区。',
        },
      }),
    ];
  const additions = additionsOf(scheme, until);
  if (additions.length === 0)
    return [
      finding.error('EXTEND-NOTHING', {
        en: `There is nothing to add. The time partitions of ${name} already reach ${until}.`,
        zh: `无需添加。${name} 的时间分区已覆盖到 ${until}。`,
        remedy: { en: 'Choose a later date.', zh: '请选择更晚的日期。', targets: ['field until'] },
      }),
    ];
  const excess = additions.filter(({ count }) => count > MAX_ADDED);
  if (excess.length > 0) return excess.map((each) => tooMany(name, each));
  const found = additions.map((each) => adds(name, each));
  if (!scheme.addsValues || additions.some(({ kind }) => kind === 'RANGE')) return found;
  return [
    ...found,
    finding.info('EXTEND-AUTOMATIC', {
      en: 'With newValuePartitionPolicy=add, DolphinDB also creates these partitions by itself when their first rows arrive.',
      zh: '已设置 newValuePartitionPolicy=add，DolphinDB 也会在写入数据时自动创建这些分区。',
      remedy: {
        en: 'You can still add them now, so that concurrent writers do not conflict over a new partition.',
        zh: '仍可预先添加，以免多个写入程序同时创建分区而发生冲突。',
      },
    }),
  ];
}

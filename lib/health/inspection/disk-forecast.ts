import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { evaluate, someOf, valuesOf } from './outcome';
import type { InspectedFinding, NodeName, Outcome, SourceResult } from './types';

const DAY_MS = 86_400_000;
/** Long enough to see a weekly clean-up twice. */
export const HISTORY_MS = 15 * DAY_MS;
const MIN_DAYS = 5;
/** Without a point of this age, there is no trend. */
export const LEAST_HISTORY_MS = (MIN_DAYS - 1) * DAY_MS;
const PARTS_OF_DAY = 6;
const WARN_DAYS = 30;
const URGENT_DAYS = 7;

/** In bytes. */
export interface Trend {
  perDay: number;
  /** How much less is free at the daily peak than at this time of day. */
  dip: number;
}

export interface Disk extends NodeName {
  free: number;
  trend: Trend | undefined;
}

const median = (values: number[]): number => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;

/**
 * Returns undefined if there are too few complete days. Comparing daily peaks removes the daily saw-tooth, and the
 * median of their changes ignores single jumps. `points` are in order of time.
 */
export function trendOf(points: { at: number; free: number }[], now: number): Trend | undefined {
  const partOf = ({ at }: { at: number }) => Math.floor(((now - at) * PARTS_OF_DAY) / DAY_MS);
  const days = [...groupBy(points, ({ at }) => Math.floor((now - at) / DAY_MS))]
    .filter(([, own]) => new Set(own.map(partOf)).size >= PARTS_OF_DAY - 1)
    .map(([age, own]) => ({
      age,
      least: Math.min(...own.map(({ free }) => free)),
      last: own.at(-1)?.free ?? 0,
    }));
  if (days.length < MIN_DAYS) return undefined;
  const growth = days.flatMap((day, i) => {
    const before = days[i - 1];
    return before ? [(before.least - day.least) / (before.age - day.age)] : [];
  });
  const usual = median(growth);
  const mean = growth.reduce((sum, each) => sum + each) / growth.length;
  // Clean-ups that recur are part of the trend. A single one can show on two consecutive days.
  const cleanUps = growth.filter((each, i) => each < 0 && (growth[i - 1] ?? 0) >= 0).length;
  return {
    perDay: cleanUps > 1 ? Math.min(usual, mean) : usual,
    dip: median(days.map(({ last, least }) => last - least)),
  };
}

function forecast({ alias, host, free, trend }: Disk): InspectedFinding[] {
  if (!trend || trend.perDay <= 0) return [];
  const days = Math.max(1, Math.round((free - trend.dip) / trend.perDay));
  if (days > WARN_DAYS) return [];
  const needed = formatBytes(2 * WARN_DAYS * trend.perDay + trend.dip - free);
  const found = finding.warning('INSPECT-DISK-FILLING', {
    en: `At the current rate, the disk is full in about ${counted(days, 'day')}.`,
    zh: `按当前增速，磁盘约 ${days} 天后写满。`,
    alias,
    host,
    seen: `diskFreeSpace=${formatBytes(free)}, −${formatBytes(trend.perDay)} / 24 h`,
    remedy: {
      en: `Free or add ${needed} to last 60 days. Delete old data or set a retention under Data → Free up space. You can also delete old logs or backups, enlarge the disk or add a volume.`,
      zh: `请释放或增加 ${needed} 空间，以满足 60 天的用量。可在“数据 → 释放空间”中删除旧数据或设置保留时间，也可删除旧的日志和备份、扩容磁盘或添加数据卷。`,
      targets: ['page data', 'operation drop-partitions', 'operation set-retention', 'operation add-volume'],
    },
  });
  return [days <= URGENT_DAYS ? { ...found, severity: 'error' } : found];
}

export function checkDisks(disks: SourceResult<Disk>[]): Outcome {
  const { findings, gaps } = evaluate(disks, forecast);
  const young = valuesOf(disks).flatMap(({ alias, trend }) => (trend ? [] : [alias]));
  const note = finding.info('INSPECT-DISK-HISTORY', {
    en: 'There is too little history to forecast disk use.',
    zh: '历史数据不足，暂时无法预测磁盘用量。',
    seen: someOf(young),
    remedy: {
      en: 'Keep Deck running. The forecast needs five days of metrics.',
      zh: '请保持 Deck 运行。预测需要五天的指标。',
    },
  });
  return { findings: young.length > 0 ? [...findings, note] : findings, gaps };
}

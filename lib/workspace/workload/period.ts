import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Period } from './types';

const UNIT_MS = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const LONGEST_DAYS = 7;

/** The longest period that Deck summarises. It reads twice as much, for the comparison. */
const LONGEST_PERIOD_MS = LONGEST_DAYS * UNIT_MS.d;

/** Parses a length of time such as `90s`, `15m`, `1h30m` or `2d` into ms. */
export function durationOf(text: string): number | undefined {
  if (!/^(\d{1,6}[smhd]){1,4}$/.test(text)) return undefined;
  return [...text.matchAll(/(\d+)([smhd])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS],
    0,
  );
}

const badPeriod = (text: Text): AppError =>
  new AppError('INVALID', {
    ...text,
    remedy: {
      en: `Choose a period that starts in the past and lasts at most ${LONGEST_DAYS} days.`,
      zh: `请选择从过去某一时刻开始、长度不超过 ${LONGEST_DAYS} 天的时间段。`,
    },
  });

/** Returns the period without its part in the future, which would distort the comparison. Throws INVALID. */
export function checkedPeriod({ from, to }: Period, now: number): Period {
  if (from >= now)
    throw badPeriod({ en: 'The period starts in the future.', zh: '时间段的开始时间晚于当前时间。' });
  if (!(from < to))
    throw badPeriod({
      en: 'The period must start before it ends.',
      zh: '时间段的开始时间必须早于结束时间。',
    });
  if (from < Date.UTC(1980, 0))
    throw badPeriod({
      en: 'The period starts before 1980. Times are counted in milliseconds, not in seconds.',
      zh: '时间段的开始时间早于 1980 年。时间的单位是毫秒，而不是秒。',
    });
  const period = { from, to: Math.min(to, now) };
  if (period.to - from > LONGEST_PERIOD_MS)
    throw badPeriod({
      en: `The period is longer than ${LONGEST_DAYS} days.`,
      zh: `时间段超过了 ${LONGEST_DAYS} 天。`,
    });
  return period;
}

/** Where the period of the same length starts that ends where this one starts. */
export const startOfBefore = ({ from, to }: Period): number => from - (to - from);

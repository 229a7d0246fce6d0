import type { Locale, Text } from '@/lib/core/text';
import { DATE_AND_TIME, formatDate, TIME_OF_DAY } from './date-format';

const minute = 60;
const hour = 60 * minute;
const day = 24 * hour;

/** How long ago in the largest unit that fits, e.g. `just now`, `9 s ago`, `12 min ago`. */
export function ago(ms: number): Text {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 5) return { en: 'just now', zh: '刚刚' };
  if (seconds < minute) return { en: `${seconds} s ago`, zh: `${seconds} 秒前` };
  const { n, en, zh } = largest(seconds);
  return { en: `${n} ${en} ago`, zh: `${n} ${zh}前` };
}

/** A length of time in the largest unit that fits, e.g. `12 min`. */
export function span(ms: number): Text {
  const { n, en, zh } = largest(Math.max(0, Math.floor(ms / 1000)));
  return { en: `${n} ${en}`, zh: `${n} ${zh}` };
}

function largest(seconds: number): { n: number; en: string; zh: string } {
  if (seconds < minute) return { n: seconds, en: 's', zh: '秒' };
  if (seconds < hour) return { n: Math.floor(seconds / minute), en: 'min', zh: '分钟' };
  if (seconds < 2 * day) return { n: Math.floor(seconds / hour), en: 'h', zh: '小时' };
  return { n: Math.floor(seconds / day), en: 'days', zh: '天' };
}

/** Formats a time (ms since 1970) in a zone such as `Asia/Shanghai`: the time of day if less than a day old, else date and time. */
export function moment(at: number, now: number, locale: Locale, timeZone: string): string {
  const recent = Math.abs(now - at) < day * 1000;
  return formatDate(new Date(at), locale, { ...(recent ? TIME_OF_DAY : DATE_AND_TIME), timeZone });
}

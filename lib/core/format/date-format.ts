import type { Locale } from '@/lib/core/text';

export const TIME_OF_DAY = {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  hourCycle: 'h23',
} as const;
export const DATE_AND_TIME = { year: 'numeric', month: '2-digit', day: '2-digit', ...TIME_OF_DAY } as const;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Returns a cached formatter. Creating one takes far longer than using it, and tables do so for every row. */
export function dateFormat(locale: Locale, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = locale + JSON.stringify(options);
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale === 'zh' ? 'zh-CN' : 'en-GB', options);
  formats.set(key, format);
  return format;
}

/** Returns `2026-12-21 06:35:53 GMT+8` in every language, with the date and zone if `options` has them. An invalid date does not throw. */
export function formatDate(date: Date, locale: Locale, options: Intl.DateTimeFormatOptions): string {
  if (Number.isNaN(date.getTime())) return String(date);
  const parts = dateFormat(locale, options).formatToParts(date);
  const { year, month, day, hour, minute, second, timeZoneName } = Object.fromEntries(
    parts.map(({ type, value }) => [type, value]),
  );
  return [year && `${year}-${month}-${day}`, `${hour}:${minute}:${second}`, timeZoneName]
    .filter(Boolean)
    .join(' ');
}

import type { Locale } from '@/lib/core/text';

export const TIME_OF_DAY = { hour: 'numeric', minute: 'numeric', second: 'numeric', hour12: false } as const;
export const DATE_AND_TIME = { year: 'numeric', month: 'numeric', day: 'numeric', ...TIME_OF_DAY } as const;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Returns a cached formatter. Creating one takes far longer than using it, and tables do so for every row. */
export function dateFormat(locale: Locale, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = locale + JSON.stringify(options);
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale === 'zh' ? 'zh-CN' : 'en-GB', options);
  formats.set(key, format);
  return format;
}

/** Like `toLocaleString`, it does not throw for an invalid date. */
export function formatDate(date: Date, locale: Locale, options: Intl.DateTimeFormatOptions): string {
  return Number.isNaN(date.getTime()) ? String(date) : dateFormat(locale, options).format(date);
}

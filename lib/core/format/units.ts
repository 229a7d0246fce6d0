import type { Locale } from '@/lib/core/text';
import { DATE_AND_TIME, formatDate } from './date-format';

const units = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'];

/** Formats a byte count in binary units, e.g. `69.7 MB`. */
export function formatBytes(bytes: number | bigint | null | undefined): string {
  if (bytes === null || bytes === undefined) return '–';
  let value = Number(bytes);
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${unit === 0 ? value : value.toFixed(value < 10 ? 2 : 1)} ${units[unit]}`;
}

/** Formats a duration in ms, e.g. `850 ms`, `4.2 s`, `3 min 05 s`. */
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${String(seconds % 60).padStart(2, '0')} s`;
  return `${Math.floor(seconds / 3600)} h ${String(Math.floor((seconds % 3600) / 60)).padStart(2, '0')} min`;
}

/** Formats an ISO time to the second, in the user's time zone. Without a zone, uses this process's zone and names it. */
export function formatTime(iso: string | Date, locale: Locale, timeZone?: string): string {
  return formatDate(new Date(iso), locale, {
    ...DATE_AND_TIME,
    ...(timeZone ? { timeZone } : { timeZoneName: 'short' }),
  });
}

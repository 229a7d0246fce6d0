'use client';

import { useSyncExternalStore } from 'react';
import { DATE_AND_TIME, formatDate } from '@/lib/core/format/date-format';
import { formatTime } from '@/lib/core/format/units';
import { ago, moment } from '@/lib/core/format/when';
import { useLocale, useT, useZone } from '@/lib/core/i18n/client';

const renewMs = 15_000;

function everyNow(refresh: () => void): () => void {
  const timer = setInterval(refresh, renewMs);
  return () => clearInterval(timer);
}

/** Shows a relative time, with the user's local time and zone on hover. With `exact`, shows the time and zone instead. */
export function Time({ at, exact = false }: { at: string | number; exact?: boolean }) {
  const t = useT();
  const locale = useLocale();
  const zone = useZone();
  const now = useSyncExternalStore(
    everyNow,
    // Round to the interval, so that two reads at the same moment return the same value.
    () => Math.ceil(Date.now() / renewMs) * renewMs,
    () => 0,
  );
  const date = new Date(at);
  const full = formatDate(date, locale, { ...DATE_AND_TIME, timeZone: zone, timeZoneName: 'short' });
  return (
    <time dateTime={date.toISOString()} title={full} className="whitespace-nowrap">
      {exact || now === 0 ? full : t(ago(now - date.getTime()))}
    </time>
  );
}

/** Returns formatters for the user's time zone: `time` is the full form, and `moment` omits the date when it is not needed. */
export function useWhen() {
  const locale = useLocale();
  const zone = useZone();
  return {
    time: (at: string | Date) => formatTime(at, locale, zone),
    moment: (at: number, now: number) => moment(at, now, locale, zone),
  };
}

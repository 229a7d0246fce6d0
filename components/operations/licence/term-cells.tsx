'use client';

import { Badge } from '@/components/ui/badge';
import { useT, useZone } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import type { LicenceTerms } from '@/lib/inventory/licences/terms';
import { kindWords, noLimit } from './words';

/** The expiry date and the days remaining. `at` is in epoch ms. */
export function Expiry({ last, at }: { last: string; at: number }) {
  const t = useT();
  const days = licenceDaysLeft(last, new Date(at), useZone());
  if (days === undefined) return <>—</>;
  if (days < 0) return <Badge tone="failed">{t({ en: `expired ${last}`, zh: `已于 ${last} 到期` })}</Badge>;
  const left = t({ en: `${counted(days, 'day')} left`, zh: `剩余 ${days} 天` });
  if (days <= SOON_DAYS)
    return (
      <Badge tone="attention">
        {last}, {left}
      </Badge>
    );
  return (
    <>
      <span className="whitespace-nowrap">{last}</span>{' '}
      <span className="whitespace-nowrap text-sm text-muted">{left}</span>
    </>
  );
}

/** The authorization type in the user's language. */
export function Kind({ kind }: { kind: string }) {
  const t = useT();
  const word = kindWords[kind];
  return <>{word ? t(word) : kind || '—'}</>;
}

/** Shows a limit, or "no limit". */
export function Limit({ value, unit = '' }: { value: number | null; unit?: string }) {
  const t = useT();
  if (value === null) return <>—</>;
  return <>{value <= 0 ? t(noLimit) : `${value}${unit}`}</>;
}

/** The highest version that a licence covers. */
export function UpTo({ version }: Pick<LicenceTerms, 'version'>) {
  const t = useT();
  return <>{version || t(noLimit)}</>;
}

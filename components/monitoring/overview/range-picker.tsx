'use client';

import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';

const ranges = [
  { hours: 1, en: 'Hour', zh: '1 小时' },
  { hours: 24, en: 'Day', zh: '1 天' },
  { hours: 7 * 24, en: 'Week', zh: '1 周' },
  { hours: 30 * 24, en: '30 days', zh: '30 天' },
  { hours: 90 * 24, en: '90 days', zh: '90 天' },
];

/** Chooses how far back a group of charts goes. */
export function RangePicker({ hours, onChange }: { hours: number; onChange: (hours: number) => void }) {
  const t = useT();
  return (
    <fieldset
      className="flex shrink-0 text-sm max-md:w-full"
      aria-label={t({ en: 'Time range', zh: '时间范围' })}
    >
      {ranges.map((range) => (
        <button
          key={range.hours}
          type="button"
          aria-label={t({ en: `Last ${range.en.toLowerCase()}`, zh: `最近 ${range.zh}` })}
          aria-pressed={range.hours === hours}
          onClick={() => onChange(range.hours)}
          className={cx(
            'whitespace-nowrap rounded px-1.5 max-md:flex-1',
            range.hours === hours ? 'bg-starting-ground font-medium' : 'text-muted hover:bg-raised',
          )}
        >
          {t(range)}
        </button>
      ))}
    </fieldset>
  );
}

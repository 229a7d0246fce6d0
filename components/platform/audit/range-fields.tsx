'use client';

import { Download } from 'lucide-react';
import { useState } from 'react';
import { DateField } from '@/components/form/date-field';
import { addressOf } from '@/components/form/requests';
import { buttonClass } from '@/components/ui/button';
import { SelectField } from '@/components/ui/field';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { AuditFilter } from '@/lib/platform/audit/queries';

const own = 'own';

/** The filter's time range. Custom dates start at midnight in the user's time zone. */
export function RangeFields({ filter }: { filter: AuditFilter }) {
  const t = useT();
  const zone = useZone();
  const [range, setRange] = useState<string>(filter.range ?? (filter.from || filter.to ? own : ''));
  const [from, setFrom] = useState(filter.from ?? '');
  const [to, setTo] = useState(filter.to ?? '');
  return (
    <>
      <SelectField
        className="w-40"
        label={t({ en: 'Time', zh: '时间范围' })}
        name={range === own ? undefined : 'range'}
        value={range}
        onChange={(e) => setRange(e.target.value)}
      >
        <option value="">{t({ en: 'All', zh: '全部' })}</option>
        <option value="day">{t({ en: 'Last 24 hours', zh: '最近 24 小时' })}</option>
        <option value="week">{t({ en: 'Last 7 days', zh: '最近 7 天' })}</option>
        <option value="month">{t({ en: 'Last 30 days', zh: '最近 30 天' })}</option>
        <option value={own}>{t({ en: 'From … to …', zh: '自定义' })}</option>
      </SelectField>
      {range === own ? (
        <>
          <DateField
            className="w-40"
            label={t({ en: 'From', zh: '起始日期' })}
            name="from"
            kind="day"
            value={from}
            onChange={setFrom}
          />
          <DateField
            className="w-40"
            label={t({ en: 'To', zh: '截止日期' })}
            name="to"
            kind="day"
            value={to}
            onChange={setTo}
          />
          <input type="hidden" name="zone" value={zone} />
        </>
      ) : null}
    </>
  );
}

/** Link that downloads all rows matching the filter, with times in the user's time zone. */
export function ExportLink({ filter }: { filter: AuditFilter }) {
  const t = useT();
  const zone = useZone();
  return (
    <a
      className={buttonClass()}
      href={addressOf('exportAudit', { zone, ...filter, before: undefined })}
      // Export the current selection, even if the filter has not been applied.
      onClick={({ currentTarget }) => {
        const form = currentTarget.closest('form');
        const chosen = form ? [...new FormData(form)].filter(([, value]) => value !== '') : [];
        currentTarget.href = addressOf('exportAudit', { zone, ...Object.fromEntries(chosen) });
      }}
      download
    >
      <Download aria-hidden className="size-4" />
      {t({ en: 'Export CSV', zh: '导出 CSV' })}
    </a>
  );
}

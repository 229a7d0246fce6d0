'use client';

import { Download } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { DateField } from '@/components/form/date-field';
import { FilterForm } from '@/components/form/filter-form';
import { addressOf } from '@/components/form/requests';
import { useFields } from '@/components/form/use-fields';
import { Button, buttonClass } from '@/components/ui/button';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { WordOptions } from '@/components/ui/word-options';
import { useT, useZone } from '@/lib/core/i18n/client';
import { tooLong } from '@/lib/core/input/words';
import { outcomeWords } from '@/lib/platform/audit/outcomes';
import type { AuditFilter } from '@/lib/platform/audit/queries';

interface Props {
  filter: AuditFilter;
  housekeeping: string | undefined;
  actions: { id: string; name: string }[];
}

const OWN = 'own';
/** The page ignores a filter with a longer text. */
const MAX_TEXT = 200;

/** The filter is kept in the URL, so that a view of the audit log can be shared. Days are in the user's time zone. */
export function AuditFilterForm({ filter, housekeeping = '', actions }: Props): ReactNode {
  const t = useT();
  const zone = useZone();
  const { text = '', action = '', outcome = '', range = '', from = '', to = '' } = filter;
  const isCustom = !range && (from || to);
  const first = { housekeeping, text, action, outcome, range, ...(isCustom ? { from, to, zone } : {}) };
  const form = useFields<Record<string, string>>(first, {
    check: (values) => ({ text: (values.text ?? '').length > MAX_TEXT && tooLong(MAX_TEXT) }),
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new address replaces what the user has entered
  useEffect(() => form.reset(), [JSON.stringify(first)]);
  const { housekeeping: _, ...chosen } = form.values;
  const all = <option value="">{t({ en: 'All', zh: '全部' })}</option>;
  return (
    <FilterForm form={form} action="/audit">
      <TextField
        {...form.field('text')}
        className="min-w-44 flex-1"
        type="search"
        label={{ en: 'Search', zh: '搜索' }}
        placeholder={t({ en: 'Any text of an entry', zh: '记录中的任意文字' })}
      />
      <SelectField {...form.field('action')} className="w-44" label={{ en: 'Action', zh: '操作' }}>
        {all}
        <NamedOptions of={actions} />
      </SelectField>
      <SelectField {...form.field('outcome')} className="w-40" label={{ en: 'Outcome', zh: '结果' }}>
        {all}
        <WordOptions words={outcomeWords} />
      </SelectField>
      <SelectField
        className="w-40"
        label={{ en: 'Time', zh: '时间范围' }}
        value={chosen.zone ? OWN : chosen.range}
        onChange={({ target: { value } }) =>
          form.set({
            from: '',
            to: '',
            ...(value === OWN ? { range: '', zone } : { range: value, zone: '' }),
          })
        }
      >
        {all}
        <option value="day">{t({ en: 'Last 24 hours', zh: '最近 24 小时' })}</option>
        <option value="week">{t({ en: 'Last 7 days', zh: '最近 7 天' })}</option>
        <option value="month">{t({ en: 'Last 30 days', zh: '最近 30 天' })}</option>
        <option value={OWN}>{t({ en: 'From … to …', zh: '自定义' })}</option>
      </SelectField>
      {chosen.zone ? (
        <>
          <DateField
            {...form.field('from')}
            className="w-40"
            kind="day"
            label={{ en: 'From', zh: '起始日期' }}
          />
          <DateField {...form.field('to')} className="w-40" kind="day" label={{ en: 'To', zh: '截止日期' }} />
        </>
      ) : null}
      <Button type="submit" kind="primary">
        {t({ en: 'Filter', zh: '筛选' })}
      </Button>
      {Object.keys(filter).length > 0 ? (
        <Link href="/audit" className={buttonClass('quiet')}>
          {t({ en: 'Clear', zh: '清除' })}
        </Link>
      ) : null}
      <a
        className={buttonClass()}
        // Exports what is chosen, even if the filter has not been applied.
        href={addressOf('exportAudit', {
          zone,
          ...Object.fromEntries(Object.entries(chosen).filter(([, value]) => value)),
        })}
        download
      >
        <Download aria-hidden className="size-4" />
        {t({ en: 'Export CSV', zh: '导出 CSV' })}
      </a>
    </FilterForm>
  );
}

import { FilterForm } from '@/components/form/filter-form';
import { Button, buttonClass } from '@/components/ui/button';
import { SelectField, TextField } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { WordOptions } from '@/components/ui/word-options';
import { getLocale, getT } from '@/lib/core/i18n/locale';
import { outcomeWords } from '@/lib/platform/audit/outcomes';
import type { AuditFilter } from '@/lib/platform/audit/queries';
import { auditSentence } from '@/lib/platform/audit/sentences';
import { ExportLink, RangeFields } from './range-fields';
import { addressOf } from './words';

interface Props {
  filter: AuditFilter;
  housekeeping: string | undefined;
  actions: string[];
}

/** The filter is kept in the URL, so that a view of the audit log can be shared. */
export async function AuditFilterForm({ filter, housekeeping, actions }: Props) {
  const [t, locale] = await Promise.all([getT(), getLocale()]);
  return (
    <FilterForm key={addressOf('', filter)} action="/audit">
      {housekeeping ? <input type="hidden" name="housekeeping" value={housekeeping} /> : null}
      <TextField
        className="min-w-44 flex-1"
        type="search"
        label={t({ en: 'Search', zh: '搜索' })}
        placeholder={t({ en: 'Any text of an entry', zh: '记录中的任意文字' })}
        name="text"
        defaultValue={filter.text}
      />
      <SelectField
        className="w-44"
        label={t({ en: 'Action', zh: '操作' })}
        name="action"
        defaultValue={filter.action ?? ''}
      >
        <option value="">{t({ en: 'All', zh: '全部' })}</option>
        {actions.map((action) => (
          <option key={action} value={action}>
            {auditSentence({ action }, locale)}
          </option>
        ))}
      </SelectField>
      <SelectField
        className="w-40"
        label={t({ en: 'Outcome', zh: '结果' })}
        name="outcome"
        defaultValue={filter.outcome ?? ''}
      >
        <option value="">{t({ en: 'All', zh: '全部' })}</option>
        <WordOptions words={outcomeWords} />
      </SelectField>
      <RangeFields filter={filter} />
      <Button type="submit" kind="primary">
        {t({ en: 'Filter', zh: '筛选' })}
      </Button>
      {Object.keys(filter).length > 0 ? (
        <Link href="/audit" className={buttonClass('quiet')}>
          {t({ en: 'Clear', zh: '清除' })}
        </Link>
      ) : null}
      <ExportLink filter={filter} />
    </FilterForm>
  );
}

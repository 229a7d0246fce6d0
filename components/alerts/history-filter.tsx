'use client';

import { type ReactNode, useEffect } from 'react';
import { FilterForm } from '@/components/form/filter-form';
import { useFields } from '@/components/form/use-fields';
import { Button, buttonClass } from '@/components/ui/button';
import { NamedOptions, SelectField } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { WordOptions } from '@/components/ui/word-options';
import type { HistoryFilter } from '@/lib/alerts/incidents/view';
import { severities } from '@/lib/alerts/severity';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';

interface Props {
  filter: HistoryFilter;
  clusters: { id: string; name: string }[];
}

/** The filter is kept in the URL, so that a view of the history can be shared. */
export function HistoryFilterForm({ filter, clusters }: Props): ReactNode {
  const t = useT();
  const rules = Object.entries(useRules()).map(([id, { name }]) => ({ id, name: t(name) }));
  const { cluster = '', rule = '', severity = '' } = filter;
  // No value can be wrong.
  const form = useFields<Record<string, string>>({ cluster, rule, severity });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new address replaces the user's choice
  useEffect(() => form.reset(), [cluster, rule, severity]);
  const all = <option value="">{t({ en: 'All', zh: '全部' })}</option>;
  return (
    <FilterForm form={form} action="/alerts/history">
      <SelectField {...form.field('cluster')} className="w-52" label={{ en: 'Cluster', zh: '集群' }}>
        {all}
        <NamedOptions of={clusters} />
      </SelectField>
      <SelectField {...form.field('rule')} className="w-52" label={{ en: 'Rule', zh: '规则' }}>
        {all}
        <NamedOptions of={rules} />
      </SelectField>
      <SelectField {...form.field('severity')} className="w-52" label={{ en: 'Severity', zh: '级别' }}>
        {all}
        <WordOptions words={severityNames} of={severities} />
      </SelectField>
      <Button type="submit" kind="primary">
        {t({ en: 'Filter', zh: '筛选' })}
      </Button>
      <Link href="/alerts/history" className={buttonClass('quiet')}>
        {t({ en: 'Clear', zh: '清除' })}
      </Link>
    </FilterForm>
  );
}

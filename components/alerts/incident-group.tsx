'use client';

import type { ComponentProps, ReactNode } from 'react';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { useT } from '@/lib/core/i18n/client';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { IncidentTable } from './incident-table';
import { useRules } from './rule-texts';

/** The open incidents of one nature, such as "Broken now". */
export function IncidentGroup({ incidents, ...table }: ComponentProps<typeof IncidentTable>): ReactNode {
  const t = useT();
  const rules = useRules();
  const { shown, search, footer } = useShortList(incidents, {
    size: 5,
    search: {
      label: t({ en: 'Search incidents', zh: '搜索事件' }),
      textOf: ({ title, cluster, alerts }) =>
        [title, ...alerts.flatMap(({ rule, message }) => [rules[rule].name, message])].map(t).join(' ') +
        ` ${t(withEnvironment(cluster?.name ?? '', cluster?.environment))}`,
    },
  });
  return (
    <Panel title={table.label} actions={search}>
      <IncidentTable {...table} incidents={shown} />
      {footer}
    </Panel>
  );
}

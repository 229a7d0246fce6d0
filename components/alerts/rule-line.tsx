'use client';

import type { ReactNode } from 'react';
import { ToneIcon } from '@/components/ui/badge';
import { OpeningRow } from '@/components/ui/opening-row';
import { Td } from '@/components/ui/table';
import type { RuleRow } from '@/lib/alerts/rules/rules';
import { severityNames } from '@/lib/alerts/words';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge } from './alert-cells';
import { useRules } from './rule-texts';
import type { ThresholdChoices } from './threshold-form';
import { severityTones } from './words';

interface Props extends Pick<ThresholdChoices, 'thresholds'> {
  rule: RuleRow;
  columns: number;
  /** The button in the row. Absent for users who cannot edit. */
  edit: ReactNode;
  /** The buttons in the details. */
  more: ReactNode;
}

/** A filled badge would look like an open alert. */
export function RuleSeverity({ severity }: Pick<RuleRow, 'severity'>): ReactNode {
  const t = useT();
  return (
    <span className="inline-flex items-center gap-1 align-top text-muted">
      <ToneIcon tone={severityTones[severity]} />
      {t(severityNames[severity])}
    </span>
  );
}

/** One rule. `thresholds` are the limits that clusters have for it. */
export function RuleLine({ rule, thresholds, columns, edit, more }: Props): ReactNode {
  const t = useT();
  const { name, explanation, limit, hasOwnSeverity } = useRules()[rule.kind];
  const unit = limit ? t(limit.unit) : '';
  const own = thresholds.map(({ cluster, threshold }) => `${cluster.name}: ${threshold} ${unit}`).join(' · ');
  return (
    <OpeningRow
      columns={columns}
      title={t(name)}
      details={
        <>
          <p className="max-w-3xl">{t(explanation)}</p>
          <p className="text-sm text-muted">
            {t({
              en: `Raised after ${rule.forS} s, cleared after ${rule.clearS} s.`,
              zh: `告警延时 ${rule.forS} 秒，解除延时 ${rule.clearS} 秒。`,
            })}{' '}
            {own}
          </p>
          {more}
        </>
      }
    >
      <Td>
        {rule.enabled ? null : <EnabledBadge enabled={false} />}
        {rule.enabled && (hasOwnSeverity ? '–' : <RuleSeverity severity={rule.severity} />)}
      </Td>
      <Td phone={limit ? undefined : 'hidden'}>
        <div className="max-w-32 truncate xl:max-w-72">
          {limit ? `${rule.threshold} ${unit}` : '–'}
          {own ? <span className="text-muted"> · {own}</span> : null}
        </div>
      </Td>
      <Td className={rule.updatedBy ? 'font-medium' : 'text-muted'}>
        <div className="max-w-32 truncate">
          {t(rule.updatedBy ? actorName(rule.updatedBy) : { en: 'default', zh: '默认' })}
        </div>
      </Td>
      {edit ? <Td className="py-0.5!">{edit}</Td> : null}
    </OpeningRow>
  );
}

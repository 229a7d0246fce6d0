'use client';

import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, SelectField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { Rule } from '@/lib/alerts/checks/list';
import { savedRule } from '@/lib/alerts/rules/saved';
import { severities } from '@/lib/alerts/severity';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';

export function RuleForm({ rule, done }: { rule: Rule; done: () => void }) {
  const t = useT();
  const { limit, explanation, hasOwnSeverity } = useRules()[rule.kind];
  const form = useRequestForm('updateAlertRule', {
    values: { kind: rule.kind, ...savedRule(rule) },
    read: savedRule(rule),
    done,
    success: { en: 'Rule saved.', zh: '规则已保存。' },
  });
  return (
    <ActionForm form={form}>
      <p className="text-muted">{t(explanation)}</p>
      <CheckboxField small {...form.box('enabled')} label={{ en: 'Enabled', zh: '启用' }} />
      {hasOwnSeverity ? null : (
        <SelectField label={{ en: 'Severity', zh: '级别' }} {...form.field('severity')}>
          <WordOptions words={severityNames} of={severities} />
        </SelectField>
      )}
      {limit ? (
        <NumberField
          {...form.field('threshold')}
          label={`${t({ en: 'Limit', zh: '阈值' })} (${t(limit.unit)})`}
          required
          min={limit.min}
          max={limit.max}
          decimal={limit.step < 1}
          help={`${limit.min} – ${limit.max} ${t(limit.unit)}`}
        />
      ) : null}
      <NumberField
        label={{ en: 'Raise after (s)', zh: '持续多久后告警（秒）' }}
        required
        {...form.field('forS')}
        help={{
          en: 'The problem must last this long before Deck raises the alert. A short recovery only delays it.',
          zh: '问题持续达到该时长后，Deck 才会产生告警。短暂恢复只会推迟告警。',
        }}
      />
      <NumberField
        label={{ en: 'Clear after (s)', zh: '恢复多久后解除（秒）' }}
        required
        {...form.field('clearS')}
        help={{
          en: 'The problem must stay resolved for this long before Deck clears the alert.',
          zh: '恢复正常并保持该时长后，Deck 才会解除告警。',
        }}
      />
    </ActionForm>
  );
}

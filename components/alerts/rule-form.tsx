'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useSave } from '@/components/form/use-save';
import { CheckboxField, SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { Rule } from '@/lib/alerts/checks/list';
import { savedRule } from '@/lib/alerts/rules/saved';
import { type Severity, severities } from '@/lib/alerts/severity';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';

export function RuleForm({ rule, done }: { rule: Rule; done: () => void }) {
  const t = useT();
  const kinds = useRules();
  const [draft, setDraft] = useState(savedRule(rule));
  const save = useSave('updateAlertRule', savedRule(rule));
  const { limit, explanation, hasOwnSeverity } = kinds[rule.kind];
  const set = (change: Partial<Rule>) => setDraft({ ...draft, ...change });
  return (
    <ActionForm
      send={() => save({ kind: rule.kind, ...draft })}
      done={done}
      success={{ en: 'Rule saved.', zh: '规则已保存。' }}
    >
      <p className="text-muted">{t(explanation)}</p>
      <CheckboxField small checked={draft.enabled} onChange={(enabled) => set({ enabled })}>
        {t({ en: 'Enabled', zh: '启用' })}
      </CheckboxField>
      {hasOwnSeverity ? null : (
        <SelectField
          label={t({ en: 'Severity', zh: '级别' })}
          value={draft.severity}
          onChange={(e) => set({ severity: e.target.value as Severity })}
        >
          <WordOptions words={severityNames} of={severities} />
        </SelectField>
      )}
      {limit ? (
        <TextField
          field="threshold"
          label={`${t({ en: 'Limit', zh: '阈值' })} (${t(limit.unit)})`}
          type="number"
          required
          min={limit.min}
          max={limit.max}
          step={limit.step}
          value={draft.threshold ?? ''}
          onChange={(e) => set({ threshold: e.target.valueAsNumber })}
          help={`${limit.min} – ${limit.max} ${t(limit.unit)}`}
        />
      ) : null}
      <Wait
        label={t({ en: 'Raise after (s)', zh: '持续多久后告警（秒）' })}
        value={draft.forS}
        onChange={(forS) => set({ forS })}
        help={t({
          en: 'The problem must last this long without a break before Deck raises the alert.',
          zh: '问题连续存在达到该时长后，Deck 才会产生告警。',
        })}
      />
      <Wait
        label={t({ en: 'Clear after (s)', zh: '恢复多久后解除（秒）' })}
        value={draft.clearS}
        onChange={(clearS) => set({ clearS })}
        help={t({
          en: 'The problem must stay resolved for this long before Deck clears the alert.',
          zh: '恢复正常并保持该时长后，Deck 才会解除告警。',
        })}
      />
    </ActionForm>
  );
}

interface WaitProps {
  label: string;
  help: string;
  value: number;
  onChange: (seconds: number) => void;
}

function Wait({ onChange, value, ...rest }: WaitProps) {
  return (
    <TextField
      {...rest}
      type="number"
      required
      min={0}
      max={86_400}
      step={1}
      value={Number.isNaN(value) ? '' : value}
      onChange={(e) => onChange(e.target.valueAsNumber)}
    />
  );
}

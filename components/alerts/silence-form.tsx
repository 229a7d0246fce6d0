'use client';

import { ActionForm } from '@/components/form/action-form';
import { DateField } from '@/components/form/date-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import type { AlertKind } from '@/lib/alerts/checks/list';
import type { SilenceInput } from '@/lib/alerts/rules/silences';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';

export interface SilenceChoices {
  /** The clusters whose alerts the user may silence. */
  clusters: { id: string; name: string }[];
  maySilenceAll: boolean;
  suggested?: Pick<SilenceInput, 'clusterId' | 'rule' | 'subject'>;
}

/** Returns the browser's local time two hours from now, as a date field’s value. */
function inTwoHours(): string {
  const at = new Date(Date.now() + 2 * 3_600_000);
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

export function SilenceForm({
  clusters,
  maySilenceAll,
  suggested,
  done,
}: SilenceChoices & { done: () => void }) {
  const t = useT();
  const kinds = useRules();
  const form = useRequestForm('createSilence', {
    values: {
      clusterId: suggested?.clusterId ?? clusters[0]?.id ?? '',
      rule: (suggested?.rule ?? '') as AlertKind | '',
      subject: suggested?.subject ?? '',
      endsAt: inTwoHours(),
      reason: '',
    },
    input: ({ clusterId, rule, subject, endsAt, reason }) => ({
      clusterId: clusterId || undefined,
      rule: rule || undefined,
      subject: subject || undefined,
      endsAt: new Date(endsAt).toJSON(),
      reason,
    }),
    done,
    success: { en: 'Silence started.', zh: '静默已开始。' },
  });
  return (
    <ActionForm form={form} verb={{ en: 'Start silence', zh: '开始静默' }}>
      <SelectField label={{ en: 'Cluster', zh: '集群' }} {...form.field('clusterId')}>
        <NamedOptions of={clusters} />
        {maySilenceAll ? <option value="">{t({ en: 'All clusters', zh: '所有集群' })}</option> : null}
      </SelectField>
      <SelectField label={{ en: 'Rule', zh: '规则' }} {...form.field('rule')}>
        <option value="">{t({ en: 'All rules', zh: '所有规则' })}</option>
        <NamedOptions of={Object.entries(kinds).map(([id, { name }]) => ({ id, name: t(name) }))} />
      </SelectField>
      <TextField
        label={{ en: 'Subject', zh: '对象' }}
        help={{
          en: 'Enter a node alias or host address exactly as alerts show it. Leave empty to silence all nodes and hosts.',
          zh: '填写告警中显示的节点别名或主机地址。留空表示所有对象。',
        }}
        mono
        {...form.field('subject')}
      />
      <DateField
        label={{ en: 'Ends', zh: '结束时间' }}
        help={{ en: 'In your browser’s time zone.', zh: '按浏览器所在时区。' }}
        kind="moment"
        required
        {...form.field('endsAt')}
      />
      <TextField label={{ en: 'Reason', zh: '原因' }} required {...form.field('reason')} />
    </ActionForm>
  );
}

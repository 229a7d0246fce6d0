'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { DateField } from '@/components/form/date-field';
import { fieldsOf } from '@/components/form/fields-of';
import { send } from '@/components/form/use-action';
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
  const [draft, setDraft] = useState(() => ({
    clusterId: suggested?.clusterId ?? clusters[0]?.id ?? '',
    rule: (suggested?.rule ?? '') as AlertKind | '',
    subject: suggested?.subject ?? '',
    endsAt: inTwoHours(),
    reason: '',
  }));
  const field = fieldsOf(draft, (change) => setDraft({ ...draft, ...change }));
  const create = () =>
    send('createSilence', {
      ...draft,
      clusterId: draft.clusterId || undefined,
      rule: draft.rule || undefined,
      subject: draft.subject.trim() || undefined,
      endsAt: new Date(draft.endsAt).toJSON(),
    });
  return (
    <ActionForm
      send={create}
      done={done}
      verb={{ en: 'Start silence', zh: '开始静默' }}
      success={{ en: 'Silence started.', zh: '静默已开始。' }}
    >
      <SelectField label={t({ en: 'Cluster', zh: '集群' })} {...field('clusterId')}>
        <NamedOptions of={clusters} />
        {maySilenceAll ? <option value="">{t({ en: 'All clusters', zh: '所有集群' })}</option> : null}
      </SelectField>
      <SelectField label={t({ en: 'Rule', zh: '规则' })} {...field('rule')}>
        <option value="">{t({ en: 'All rules', zh: '所有规则' })}</option>
        <NamedOptions of={Object.entries(kinds).map(([id, { name }]) => ({ id, name: t(name) }))} />
      </SelectField>
      <TextField
        label={t({ en: 'Subject', zh: '对象' })}
        help={t({
          en: 'Enter a node alias or host address exactly as alerts show it. Leave empty to silence all nodes and hosts.',
          zh: '填写告警中显示的节点别名或主机地址。留空表示所有对象。',
        })}
        mono
        maxLength={300}
        {...field('subject')}
      />
      <DateField
        label={t({ en: 'Ends', zh: '结束时间' })}
        help={t({ en: 'In your browser’s time zone.', zh: '按浏览器所在时区。' })}
        kind="moment"
        field="endsAt"
        required
        value={draft.endsAt}
        onChange={(endsAt) => setDraft({ ...draft, endsAt })}
      />
      <TextField label={t({ en: 'Reason', zh: '原因' })} required maxLength={500} {...field('reason')} />
    </ActionForm>
  );
}

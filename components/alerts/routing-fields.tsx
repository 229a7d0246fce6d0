'use client';

import type { ReactNode } from 'react';
import { NumberField } from '@/components/form/number-field';
import { Button } from '@/components/ui/button';
import { CheckboxField, FieldGroup, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { mentionHelp } from '@/lib/alerts/transports/mentions';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { PartProps } from './channel-draft';
import { type Choice, type Clusters, clusterChoices, ruleChoices } from './routing-choices';
import { useRules } from './rule-texts';

interface FilterProps extends Pick<PartProps, 'form'> {
  name: 'routing.clusters' | 'routing.rules';
  label: Text;
  choices: Choice[];
}

function Filter({ form, name, label, choices }: FilterProps): ReactNode {
  const t = useT();
  const { value, onChange } = form.field(name);
  return (
    <div className="flex flex-col gap-1">
      <CheckboxField
        small
        checked={value !== null}
        onChange={(isOn) => onChange(isOn ? [] : null)}
        label={label}
      />
      {value ? (
        <FieldGroup
          {...form.group(name)}
          label={label}
          hidesLabel
          className="wrap-anywhere grid max-h-48 min-w-0 gap-1 overflow-y-auto rounded border border-line p-2 md:grid-cols-2"
        >
          {choices.map(({ id, name: words }) => (
            <CheckboxField
              small
              key={id}
              label={words}
              checked={value.includes(id)}
              onChange={() => onChange(toggled(value, id))}
            />
          ))}
        </FieldGroup>
      ) : null}
      {value && choices.length > 10 ? (
        <Button small className="self-start" onClick={() => onChange(choices.map(({ id }) => id))}>
          {t({ en: 'Select all', zh: '全选' })}
        </Button>
      ) : null}
    </div>
  );
}

export function RoutingFields({ form, clusters }: PartProps & { clusters: Clusters }): ReactNode {
  const kinds = useRules();
  const { kind, preset } = form.values;
  const help = kind === 'webhook' && preset !== 'json' ? mentionHelp[preset] : undefined;
  return (
    <>
      <Filter
        label={{ en: 'Only some clusters', zh: '仅限部分集群' }}
        choices={clusterChoices(clusters)}
        form={form}
        name="routing.clusters"
      />
      <Filter
        label={{ en: 'Only some rules', zh: '仅限部分规则' }}
        choices={ruleChoices(kinds)}
        form={form}
        name="routing.rules"
      />
      <NumberField
        {...form.field('routing.repeatMinutes')}
        empty="null"
        label={{ en: 'Repeat every (min)', zh: '重复提醒间隔（分钟）' }}
        help={{
          en: 'Deck repeats a critical alert until it is acknowledged, silenced or resolved. Leave empty to send it once.',
          zh: '严重告警会重复发送，直到被确认、静默或恢复。留空则只发送一次。',
        }}
      />
      {help ? (
        <TextField
          {...form.field('mentions', 'routing.mentions')}
          mono
          label={{ en: 'Mention', zh: '@ 成员' }}
          help={{
            en: `Optional: up to 20 members of the group, for critical alerts and the test message. ${help.en}`,
            zh: `可选：严重告警和测试消息会 @ 这些群成员，最多 20 人。${help.zh}`,
          }}
          autoComplete="off"
        />
      ) : null}
    </>
  );
}

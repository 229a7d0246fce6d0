'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { fieldsOf } from '@/components/form/fields-of';
import { send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { CheckboxField, SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import { savedChannel } from '@/lib/alerts/channels/saved';
import { severities } from '@/lib/alerts/severity';
import { useLocale, useT } from '@/lib/core/i18n/client';
import { type ChannelDraft, draftOf, inputOf } from './channel-draft';
import { EmailFields } from './email-fields';
import type { Clusters } from './routing-choices';
import { RoutingFields } from './routing-fields';
import { WebhookFields } from './webhook-fields';
import { languageNames, minSeverityNames } from './words';

interface Props {
  row?: ChannelRow;
  clusters: Clusters;
  done: () => void;
}

export function ChannelForm({ row, clusters, done }: Props) {
  const t = useT();
  const [draft, setDraft] = useState(draftOf(row, useLocale()));
  const set = (change: Partial<ChannelDraft>) => setDraft({ ...draft, ...change });
  const field = fieldsOf(draft, set);
  const update = useSave('updateChannel', row && savedChannel(row));
  return (
    <ActionForm
      send={() =>
        row ? update({ channelId: row.id, ...inputOf(draft) }) : send('createChannel', inputOf(draft))
      }
      done={done}
      success={{ en: 'Channel saved.', zh: '渠道已保存。' }}
    >
      <TextField
        label={t({ en: 'Name', zh: '名称' })}
        required
        maxLength={60}
        {...field('name')}
        autoComplete="off"
      />
      {row ? null : (
        <SelectField label={t({ en: 'Type', zh: '类型' })} {...field('kind')}>
          <option value="webhook">Webhook</option>
          <option value="email">{t({ en: 'E-mail', zh: '电子邮件' })}</option>
        </SelectField>
      )}
      {draft.kind === 'webhook' ? (
        <WebhookFields draft={draft} set={set} row={row} />
      ) : (
        <EmailFields draft={draft} set={set} row={row} />
      )}
      <div className="grid grid-cols-2 gap-3">
        <SelectField label={t({ en: 'Send', zh: '发送级别' })} {...field('severity')}>
          <WordOptions words={minSeverityNames} of={severities} />
        </SelectField>
        <SelectField label={t({ en: 'Language', zh: '语言' })} {...field('language')}>
          <WordOptions words={languageNames} />
        </SelectField>
      </div>
      <RoutingFields draft={draft} set={set} clusters={clusters} />
      <CheckboxField small checked={draft.enabled} onChange={(enabled) => set({ enabled })}>
        {t({ en: 'Enabled', zh: '启用' })}
      </CheckboxField>
    </ActionForm>
  );
}

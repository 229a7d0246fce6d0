'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import { savedChannel } from '@/lib/alerts/channels/saved';
import { severities } from '@/lib/alerts/severity';
import { hostFieldProblem } from '@/lib/core/errors/symptoms';
import { useLocale, useT } from '@/lib/core/i18n/client';
import { draftOf, inputOf } from './channel-draft';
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
  const form = useRequestForm(row ? 'updateChannel' : 'createChannel', {
    values: draftOf(row, useLocale()),
    read: row && savedChannel(row),
    input: (draft) => ({ ...inputOf(draft), ...(row && { channelId: row.id }) }),
    check: ({ kind, host }) => ({ host: kind === 'email' && hostFieldProblem(host) }),
    done,
    success: { en: 'Channel saved.', zh: '渠道已保存。' },
  });
  return (
    <ActionForm form={form}>
      <TextField label={{ en: 'Name', zh: '名称' }} required {...form.field('name')} autoComplete="off" />
      {row ? null : (
        <SelectField label={{ en: 'Type', zh: '类型' }} {...form.field('kind')}>
          <option value="webhook">Webhook</option>
          <option value="email">{t({ en: 'E-mail', zh: '电子邮件' })}</option>
        </SelectField>
      )}
      {form.values.kind === 'webhook' ? (
        <WebhookFields form={form} row={row} />
      ) : (
        <EmailFields form={form} row={row} />
      )}
      <div className="grid grid-cols-2 gap-3">
        <SelectField label={{ en: 'Send', zh: '发送级别' }} {...form.field('severity')}>
          <WordOptions words={minSeverityNames} of={severities} />
        </SelectField>
        <SelectField label={{ en: 'Language', zh: '语言' }} {...form.field('language')}>
          <WordOptions words={languageNames} />
        </SelectField>
      </div>
      <RoutingFields form={form} clusters={clusters} />
      <CheckboxField small {...form.box('enabled')} label={{ en: 'Enabled', zh: '启用' }} />
    </ActionForm>
  );
}

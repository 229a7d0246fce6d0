'use client';

import { NumberField } from '@/components/form/number-field';
import { SelectField, TextAreaField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { ChannelDraft, PartProps } from './channel-draft';
import { SecretField } from './secret-field';
import { tlsNames } from './words';

const usualPorts: Record<ChannelDraft['tls'], number> = { tls: 465, starttls: 587, none: 25 };

export function EmailFields({ form, row }: PartProps) {
  const draft = form.values;
  const chooseTls = (tls: ChannelDraft['tls']) =>
    form.set({ tls, ...(draft.port === usualPorts[draft.tls] ? { port: usualPorts[tls] } : {}) });
  return (
    <>
      <div className="grid grid-cols-[1fr_7rem] gap-3">
        <TextField
          label={{ en: 'Mail server (SMTP)', zh: '邮件服务器（SMTP）' }}
          required
          mono
          {...form.field('host')}
        />
        <NumberField label={{ en: 'Port', zh: '端口' }} required {...form.field('port')} />
      </div>
      <SelectField
        label={{ en: 'Encryption', zh: '加密方式' }}
        {...form.field('tls')}
        onChange={(e) => chooseTls(e.target.value as ChannelDraft['tls'])}
      >
        <WordOptions words={tlsNames} />
      </SelectField>
      <TextField
        label={{ en: 'User', zh: '用户名' }}
        help={{ en: 'Leave empty for no authentication.', zh: '留空则不登录。' }}
        {...form.field('user')}
        autoComplete="off"
      />
      {draft.user ? (
        <SecretField
          form={form}
          name="password"
          label={{ en: 'Password', zh: '密码' }}
          stored={row?.kind === 'email' && row.hasPassword}
        />
      ) : null}
      <TextField label={{ en: 'From', zh: '发件人' }} type="email" required {...form.field('from')} />
      <TextAreaField
        label={{ en: 'To', zh: '收件人' }}
        required
        rows={2}
        help={{ en: 'Separate addresses with commas.', zh: '多个地址用逗号分隔。' }}
        {...form.field('to')}
      />
    </>
  );
}

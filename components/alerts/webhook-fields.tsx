'use client';

import { SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import type { Text } from '@/lib/core/text';
import type { ChannelDraft, PartProps } from './channel-draft';
import { SecretField } from './secret-field';
import { presetNames } from './words';

const secretHelp: Partial<Record<ChannelDraft['preset'], Text>> = {
  json: {
    en: 'Optional. With this key, Deck signs each request’s timestamp and body (HMAC-SHA256) and sends the signature in the X-Deck-Signature header.',
    zh: '可选。填写后，Deck 会用此密钥对每个请求的时间戳和正文签名（HMAC-SHA256），并将签名放在请求头 X-Deck-Signature 中。',
  },
  dingtalk: {
    en: 'Optional: the DingTalk robot’s signing key, which starts with SEC. If the robot is secured with a keyword instead, set that keyword to “DolphinDB Deck”.',
    zh: '可选：钉钉机器人的加签密钥，以 SEC 开头。若机器人使用自定义关键词，请将关键词设为“DolphinDB Deck”。',
  },
  feishu: {
    en: 'Optional: the Feishu robot’s signing key. If the robot is secured with a keyword instead, set that keyword to “DolphinDB Deck”.',
    zh: '可选：飞书机器人的签名校验密钥。若机器人使用自定义关键词，请将关键词设为“DolphinDB Deck”。',
  },
};

export function WebhookFields({ form, row }: PartProps) {
  const config = row?.kind === 'webhook' ? row.config : undefined;
  const help = secretHelp[form.values.preset];
  return (
    <>
      <SelectField label={{ en: 'Receiver', zh: '接收方' }} {...form.field('preset')}>
        <WordOptions words={presetNames} />
      </SelectField>
      <TextField
        label={{ en: 'Address', zh: '地址' }}
        type="url"
        mono
        required={!config}
        placeholder={config ? `${config.origin}/…` : 'https://'}
        {...form.field('url')}
        autoComplete="off"
        help={
          config
            ? {
                en: 'This value is stored encrypted and never shown. Leave the field empty to keep the saved value.',
                zh: '已加密保存，不再显示。留空则保持不变。',
              }
            : {
                en: 'Deck stores this webhook address encrypted, because anyone who knows the address can post messages to it.',
                zh: '任何人知道此 Webhook 地址都能向其发送消息，因此 Deck 会加密保存该地址。',
              }
        }
      />
      {help ? (
        <SecretField
          form={form}
          name="secret"
          label={{ en: 'Signing key', zh: '签名密钥' }}
          help={help}
          stored={config?.signed ?? false}
        />
      ) : null}
    </>
  );
}

'use client';

import type { Fields } from '@/components/form/use-fields';
import { CopyButton } from '@/components/ui/copy-button';
import { CheckboxField, SelectField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import type { TargetValues } from './target-values';

export function EncryptionFields({
  form,
  hasSavedKey,
}: {
  form: Fields<TargetValues>;
  hasSavedKey: boolean;
}) {
  const t = useT();
  const { encryption, encryptionKey } = form.values;
  const choose = (mode: typeof encryption) =>
    form.set({ encryption: mode, encryptionKey: mode === 'new' ? newAgeKey() : '', isKeyStored: false });
  return (
    <>
      <SelectField
        {...form.field('encryption', encryption === 'import' ? 'encryption' : 'encryptionKey')}
        label={{ en: 'Encryption', zh: '加密' }}
        onChange={(e) => choose(e.target.value as typeof encryption)}
      >
        {hasSavedKey ? (
          <option value="saved">{t({ en: 'Keep the saved key', zh: '沿用已保存的密钥' })}</option>
        ) : null}
        <option value="new">{t({ en: 'Encrypt with a new key', zh: '使用新密钥加密' })}</option>
        <option value="import">{t({ en: 'Import an existing key', zh: '导入已有密钥' })}</option>
        <option value="off">
          {t({
            en: 'None: readers of the target can read the data',
            zh: '不加密：能读取目标的人都能读到数据',
          })}
        </option>
      </SelectField>
      {encryption === 'import' ? (
        <NewPasswordField
          {...form.field('encryptionKey')}
          label={{ en: 'Encryption key', zh: '加密密钥' }}
          required
          placeholder="AGE-SECRET-KEY-1…"
        />
      ) : null}
      {encryption === 'new' ? (
        <Notice kind="warning" title={t({ en: 'Deck shows this key only once', zh: '此密钥只显示一次' })}>
          <p>
            {t({
              en: 'If you lose Deck, you cannot read the copies without this key.',
              zh: '一旦 Deck 损毁，没有此密钥就无法读取副本。',
            })}
          </p>
          <p className="flex items-center gap-1">
            <code className="break-all font-mono text-sm">{encryptionKey}</code>
            <CopyButton text={encryptionKey} />
          </p>
          <CheckboxField
            {...form.box('isKeyStored')}
            small
            label={{ en: 'I have stored the key outside Deck', zh: '我已将密钥保存在 Deck 之外' }}
          />
        </Notice>
      ) : null}
    </>
  );
}

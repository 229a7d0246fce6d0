'use client';

import { CopyButton } from '@/components/ui/copy-button';
import { CheckboxField, SelectField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';

export interface Encryption {
  mode: 'off' | 'saved' | 'new' | 'import';
  key: string;
  /** The user has confirmed that the new key is stored outside Deck. */
  isStored: boolean;
}

interface Props {
  value: Encryption;
  hasSavedKey: boolean;
  onChange: (value: Encryption) => void;
}

export function EncryptionFields({ value, hasSavedKey, onChange }: Props) {
  const t = useT();
  const choose = (mode: Encryption['mode']) =>
    onChange({ mode, key: mode === 'new' ? newAgeKey() : '', isStored: false });
  return (
    <>
      <SelectField
        label={t({ en: 'Encryption', zh: '加密' })}
        value={value.mode}
        onChange={(e) => choose(e.target.value as Encryption['mode'])}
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
      {value.mode === 'import' ? (
        <NewPasswordField
          field="encryptionKey"
          label={t({ en: 'Encryption key', zh: '加密密钥' })}
          required
          placeholder="AGE-SECRET-KEY-1…"
          value={value.key}
          onChange={(e) => onChange({ ...value, key: e.target.value })}
        />
      ) : null}
      {value.mode === 'new' ? (
        <Notice kind="warning" title={t({ en: 'Deck shows this key only once', zh: '此密钥只显示一次' })}>
          <p>
            {t({
              en: 'If you lose Deck, you cannot read the copies without this key.',
              zh: '一旦 Deck 损毁，没有此密钥就无法读取副本。',
            })}
          </p>
          <p className="flex items-center gap-1">
            <code className="break-all font-mono text-sm">{value.key}</code>
            <CopyButton text={value.key} />
          </p>
          <CheckboxField
            small
            checked={value.isStored}
            onChange={(isStored) => onChange({ ...value, isStored })}
          >
            {t({ en: 'I have stored the key outside Deck', zh: '我已将密钥保存在 Deck 之外' })}
          </CheckboxField>
        </Notice>
      ) : null}
    </>
  );
}

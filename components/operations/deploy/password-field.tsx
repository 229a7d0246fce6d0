'use client';

import type { ReactNode } from 'react';
import type { Fields } from '@/components/form/use-fields';
import { CopyButton } from '@/components/ui/copy-button';
import { CheckboxField, TextField } from '@/components/ui/field';
import { PASSWORD } from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';

/** A password that is about to be set, and whether the user has copied it or said that it is saved. */
export interface NewSecret {
  value: string;
  isSaved: boolean;
}

interface Props {
  user: string;
  form: Pick<Fields<{ password: NewSecret }>, 'values' | 'group' | 'box' | 'set'>;
}

/** The one place where the password of Deck's account on a cluster can be read. Its form is not sent until it is saved. */
export function PasswordField({ user, form }: Props): ReactNode {
  const t = useT();
  const { value } = form.values.password;
  return (
    <div className="flex max-w-xl flex-col gap-1">
      <div className="flex items-start gap-2">
        <TextField
          {...form.group('password.value', 'password')}
          className="flex-1"
          label={{ en: `New password for ${user} in DolphinDB`, zh: `DolphinDB 用户 ${user} 的新密码` }}
          help={{
            en: 'This is not your Deck password. Copy it now: once it is set, Deck never shows it again. You can also type your own.',
            zh: '这不是 Deck 的登录密码。请立即复制保存，设置后 Deck 不再显示。也可自行输入。',
          }}
          mono
          required
          asTyped
          // A review does not see the password, so only the start of the run would refuse it.
          title={t({
            en: 'Enter 6 to 20 letters, digits or symbols, without spaces. The default password is not allowed.',
            zh: '请输入 6 至 20 个字母、数字或符号，不含空格，且不能是默认密码。',
          })}
          pattern={PASSWORD.source}
          autoComplete="off"
          spellCheck={false}
          value={value}
          onChange={(e) => form.set({ password: { value: e.target.value, isSaved: false } })}
        />
        <span className="mt-7">
          <CopyButton
            prominent
            text={value}
            onCopied={() => form.set({ password: { value, isSaved: true } })}
          />
        </span>
      </div>
      <CheckboxField
        {...form.box('password.isSaved')}
        required
        label={{ en: 'I have saved it in a safe place', zh: '我已妥善保存' }}
      />
    </div>
  );
}

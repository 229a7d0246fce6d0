'use client';

import { CopyButton } from '@/components/ui/copy-button';
import { TextField } from '@/components/ui/field';
import { PASSWORD } from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';

/** The one place where the password of Deck's account on a cluster can be read. */
export function PasswordField(props: { user: string; value: string; onChange: (value: string) => void }) {
  const { user, value, onChange } = props;
  const t = useT();
  return (
    <div className="flex max-w-xl items-start gap-2">
      <TextField
        className="flex-1"
        label={t({ en: `New password for ${user}`, zh: `${user} 的新密码` })}
        help={t({
          en: 'Copy this password now. Deck stores it encrypted and never shows it again. You can also type your own: 6 to 20 characters, no spaces.',
          zh: '请立即复制保存：Deck 会加密存储，此后不再显示。也可自行输入 6 至 20 个字符，不含空格。',
        })}
        mono
        required
        pattern={PASSWORD.source}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={(e) => onChange(e.target.value)}
      />
      <span className="mt-7">
        <CopyButton prominent text={value} />
      </span>
    </div>
  );
}

'use client';

import type { ReactNode } from 'react';
import { SettingsPanel } from '@/components/platform/settings/settings-panel';
import { SelectField } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import type { TwoFactorPolicy } from '@/lib/identity/sign-in/schemas';
import { policyNames, savedPolicy } from '@/lib/identity/sign-in/words';

const label = { en: 'Two-factor requirement', zh: '适用范围' };

export function PolicyForm({ value }: { value: TwoFactorPolicy }): ReactNode {
  const t = useT();
  return (
    <SettingsPanel
      title={{ en: 'Two-factor sign-in', zh: '双重认证' }}
      mayEdit
      facts={[
        [label, t(policyNames[value])],
        [
          { en: 'Your account', zh: '我的账户' },
          <Link key="own" href="/settings/two-factor" className="text-accent underline">
            {t({ en: 'Your own two-factor sign-in', zh: '我的双重认证' })}
          </Link>,
        ],
      ]}
      values={{ policy: value }}
      request="saveTwoFactorPolicy"
      saved={savedPolicy(value)}
    >
      {(form) => (
        <SelectField
          label={label}
          help={{
            en: 'When you require two-factor sign-in, Deck signs out the users who have not set it up. Those users must set it up at their next sign-in.',
            zh: '设为必须使用后，尚未设置的用户会被退出登录，并在下次登录时完成设置。',
          }}
          {...form.field('policy')}
        >
          <WordOptions words={policyNames} />
        </SelectField>
      )}
    </SettingsPanel>
  );
}

import { LogOut } from 'lucide-react';
import { buttonClass } from '@/components/ui/button';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import { SignOutForm } from './tab-owner';

interface Props {
  name: string;
  role: Text;
}

export async function UserMenu({ name, role }: Props) {
  const t = await getT();
  return (
    <SignOutForm className="flex items-center justify-between rail:justify-center gap-2">
      <div className="rail:sr-only min-w-0">
        <p className="truncate font-medium">{name}</p>
        <p className="text-sm text-muted">{t(role)}</p>
      </div>
      <button
        type="submit"
        title={t({ en: `Sign out ${name}`, zh: `退出登录（${name}）` })}
        aria-label={t({ en: 'Sign out', zh: '退出登录' })}
        className={buttonClass('quiet', true)}
      >
        <LogOut aria-hidden className="size-4" />
      </button>
    </SignOutForm>
  );
}

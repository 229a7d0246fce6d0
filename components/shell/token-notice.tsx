import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { getT } from '@/lib/core/i18n/locale';

/** Asks a user to replace their expiring API tokens. */
export async function TokenNotice({ names }: { names: string[] }): Promise<ReactNode> {
  if (names.length === 0) return null;
  const t = await getT();
  const open = (
    <Link className={buttonClass('plain', true)} href="/settings/tokens">
      {t({ en: 'Open API tokens', zh: '打开 API 令牌' })}
    </Link>
  );
  return (
    <div className="mb-4 print:hidden">
      <Notice kind="warning" action={open}>
        {t({
          en: `These API tokens of yours were used recently, and expire soon or have expired: ${names.join(', ')}. Replace them, and then revoke them.`,
          zh: `您的以下 API 令牌最近仍在使用，但即将过期或已过期：${names.join('、')}。请换用新令牌，然后吊销它们。`,
        })}
      </Notice>
    </div>
  );
}

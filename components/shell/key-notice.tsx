import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { getT } from '@/lib/core/i18n/locale';

/** Asks an administrator to save Deck's key. */
export async function KeyNotice(): Promise<ReactNode> {
  const t = await getT();
  const open = (
    <Link className={buttonClass('plain', true)} href="/settings/health">
      {t({ en: 'Save the key', zh: '保存密钥' })}
    </Link>
  );
  return (
    <div className="mb-4 print:hidden">
      <Notice kind="warning" action={open}>
        {t({
          en: 'Nobody has confirmed a saved copy of the key that encrypts Deck’s secrets.',
          zh: '还没有人确认已保存 Deck 用于加密机密信息的密钥。',
        })}
      </Notice>
    </div>
  );
}

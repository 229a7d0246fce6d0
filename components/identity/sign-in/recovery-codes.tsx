'use client';

import { Button, buttonClass } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

export function RecoveryCodes({ codes, done }: { codes: string[]; done: () => void }) {
  const t = useT();
  const text = `${codes.join('\n')}\n`;
  return (
    <div className="flex flex-col gap-3">
      <Notice
        kind="warning"
        title={t({ en: 'Save these recovery codes now.', zh: '请立即保存以下恢复码。' })}
      >
        {t({
          en: 'Deck shows the recovery codes only once. If you lose your phone, each code lets you sign in one time.',
          zh: '恢复码仅显示这一次。手机丢失时，每个恢复码可用于登录一次。',
        })}
      </Notice>
      <ul
        aria-label={t({ en: 'Recovery codes', zh: '恢复码' })}
        className="grid grid-cols-[repeat(auto-fit,minmax(20ch,1fr))] gap-1 font-mono text-sm"
      >
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
      <div className="flex items-center gap-2">
        <a
          href={`data:text/plain,${encodeURIComponent(text)}`}
          download="deck-recovery-codes.txt"
          className={buttonClass('plain', true)}
        >
          {t({ en: 'Download', zh: '下载' })}
        </a>
        <CopyButton text={text} />
      </div>
      <Button kind="primary" onClick={done}>
        {t({ en: 'I have saved them', zh: '我已保存' })}
      </Button>
    </div>
  );
}

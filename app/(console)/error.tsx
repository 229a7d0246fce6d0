'use client';

import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  error: Error & { digest?: string };
  retry: () => void;
}

export default function ConsoleError({ error, retry }: Props) {
  const t = useT();
  return (
    <Notice
      kind="error"
      title={t({ en: 'This page could not be shown.', zh: '无法显示此页面。' })}
      action={<Button onClick={retry}>{t({ en: 'Try again', zh: '重试' })}</Button>}
    >
      {/* Only the server's errors have a digest and a log entry. */}
      {error.digest && (
        <p>
          {t({
            en: 'Search Deck’s log for this error ID:',
            zh: '请在 Deck 的日志中按此编号查看详情：',
          })}
        </p>
      )}
      <p className="font-mono text-sm">{error.digest ?? error.message}</p>
    </Notice>
  );
}

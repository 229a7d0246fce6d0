'use client';

import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';

export function InstallRsync({ hostId, onInstalled }: { hostId: string; onInstalled: () => void }) {
  const t = useT();
  const installing = useAction('fixHost', { done: onInstalled });
  return (
    <div className="flex flex-col items-start gap-2">
      <Button small busy={installing.busy} onClick={() => installing.run({ hostId, fix: 'install-rsync' })}>
        {t({ en: 'Install rsync to shorten the downtime', zh: '安装 rsync 以缩短停机时间' })}
      </Button>
      <ErrorNotice error={installing.error} />
    </div>
  );
}

'use client';

import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  enabled: boolean;
  mayChange: boolean;
}

export function WriteProbe({ clusterId, enabled, mayChange }: Props): ReactNode {
  const t = useT();
  const { run, busy, error } = useAction('setWriteProbe');
  return (
    <FoldRow
      title={t(
        enabled
          ? { en: 'Write probe: on', zh: '写入探测：已开启' }
          : { en: 'Write probe: off', zh: '写入探测：已关闭' },
      )}
    >
      <div className="flex flex-col items-start gap-2 px-4 py-3">
        <p className="text-muted">
          {t({
            en: 'If an administrator turns it on, Deck regularly creates dfs://deck_write_probe, writes a row through each data node, and drops the database again.',
            zh: '管理员开启后，Deck 会定期创建 dfs://deck_write_probe，通过每个数据节点写入一行，然后删除该数据库。',
          })}
        </p>
        {mayChange ? (
          <Button small busy={busy} onClick={() => run({ clusterId, enabled: !enabled })}>
            {t(enabled ? { en: 'Turn off', zh: '关闭' } : { en: 'Turn on', zh: '开启' })}
          </Button>
        ) : null}
        <ErrorNotice error={error} />
      </div>
    </FoldRow>
  );
}

'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { StreamsView } from '@/lib/monitoring/streams/view-types';
import { dismissWord } from './words';

interface Props {
  clusterId: string;
  row: StreamsView['missing'][number];
  mayDismiss: boolean;
}

/** What did not come back when a run restarted one node. */
export function MissingWork({ clusterId, row: { node, runId, text, scriptError }, mayDismiss }: Props) {
  const t = useT();
  const [isAsking, setAsking] = useState(false);
  const { run, busy, error } = useAction('dismissMissingWork', { done: () => setAsking(false) });
  return (
    <>
      <Notice
        kind="error"
        title={t({ en: `Work is missing on ${node}`, zh: `${node} 上有业务未恢复` })}
        action={
          mayDismiss ? (
            <Button small onClick={() => setAsking(true)}>
              {t(dismissWord)}
            </Button>
          ) : null
        }
      >
        <p className="break-words">{t(text)}</p>
        {scriptError ? <p className="break-words font-mono text-xs">{scriptError}</p> : null}
        <Link className="underline" href={`/runs/${runId}`}>
          {t({ en: 'Open the run', zh: '查看任务' })}
        </Link>
      </Notice>
      {isAsking ? (
        <ConfirmDialog
          kind="primary"
          open
          onClose={() => setAsking(false)}
          onConfirm={() => run({ clusterId, node })}
          title={t({ en: `Stop expecting this work on ${node}?`, zh: `不再等待 ${node} 上的这些业务恢复？` })}
          action={t(dismissWord)}
          busy={busy}
        >
          <div className="flex flex-col gap-3">
            <p className="break-words">{t(text)}</p>
            <p>
              {t({
                en: 'Deck forgets this list and clears its alert. Nothing changes on the node.',
                zh: 'Deck 将删除这份清单并解除相应告警，节点本身不受影响。',
              })}
            </p>
            <ErrorNotice error={error} />
          </div>
        </ConfirmDialog>
      ) : null}
    </>
  );
}

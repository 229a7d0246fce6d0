'use client';

import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { RunView } from '@/lib/runs/view';
import { pauseWords } from './pause-words';

interface Props {
  run: RunView;
  mayOperate: boolean;
}

/** Shows that a pause or cancel was requested. */
export function PauseRequestNotice({ run, mayOperate }: Props) {
  const t = useT();
  const pausing = useAction('pauseRun');
  const words = pauseWords(run.kind);
  const by = run.wish?.by ?? '';
  const requested = ({ en, zh }: Text) =>
    t({ en: `Requested by ${by}. ${en}`, zh: `此请求由 ${by} 提出。${zh}` });
  if (!run.wish || !run.canWish || run.status === 'cancelling') return null;
  const pause = run.wish.wish === 'pause';
  return (
    <Notice
      title={t(pause ? words.pausing : words.cancelling)}
      action={
        mayOperate ? (
          <Button small busy={pausing.busy} onClick={() => pausing.run({ runId: run.id, request: null })}>
            {pause ? t({ en: 'Do not pause', zh: '不暂停' }) : t({ en: 'Do not cancel', zh: '不取消' })}
          </Button>
        ) : undefined
      }
    >
      {requested(words.finishes)}
      <ErrorNotice error={pausing.error} />
    </Notice>
  );
}

'use client';

import { useAction } from '@/components/form/use-action';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import type { StopActivityInput } from '@/lib/workspace/jobs/types';
import { endWords } from './words';

/** The query, job or session to stop, with its description. */
export interface Ending extends Omit<StopActivityInput, 'clusterId'> {
  user: string;
  about: string;
}

interface Props {
  clusterId: string;
  ending: Ending;
  onEnded: () => void;
  onClose: () => void;
}

/** Confirms stopping a query, job or session. Opens on mount. */
export function StopDialog({ clusterId, ending, onEnded, onClose }: Props) {
  const t = useT();
  const { kind, node, id, user, about } = ending;
  const { run, busy, error } = useAction('stopWork', {
    done: () => {
      onEnded();
      onClose();
    },
  });
  const { verb, title, means } = endWords[kind];
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      onConfirm={() => run({ clusterId, kind, node, id })}
      title={t(title)}
      action={t(verb)}
      busy={busy}
    >
      <div className="flex flex-col gap-3">
        <p>{t({ en: `${user} on ${node}`, zh: `${node} 上的 ${user}` })}</p>
        <pre className="max-h-48 overflow-auto whitespace-pre-wrap rounded bg-raised p-2 font-mono text-xs">
          {about}
        </pre>
        <p>{t(means)}</p>
        <ErrorNotice error={error} />
      </div>
    </ConfirmDialog>
  );
}

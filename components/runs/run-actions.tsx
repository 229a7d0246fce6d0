'use client';

import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useStart } from '@/components/operations/review/use-start';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { LeaveLabel } from '@/components/ui/dialog-footer';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import type { RunView } from '@/lib/runs/view';
import { pauseWords } from './pause-words';

interface Props {
  run: RunView;
  mayOperate: boolean;
  /** The review of a resume may find that the plan no longer holds. */
  onRefused: () => void;
}

/** The buttons of a run: pause, resume, cancel, abandon. */
export function RunActions({ run, mayOperate, onRefused }: Props) {
  const t = useT();
  const [asking, setAsking] = useState<'cancel' | 'abandon'>();
  const resuming = useStart('resumeFromPage', { refused: onRefused });
  const pausing = useAction('pauseRun');
  if (!mayOperate) return null;
  const error = resuming.error ?? pausing.error;
  const mayNeedRollback = run.kind === 'upgrade' && run.status === 'failed';
  const Asking = asking === 'abandon' ? AbandonDialog : CancelDialog;
  return (
    <>
      <ErrorNotice error={error} />
      {run.canWish && !run.wish ? (
        <Button busy={pausing.busy} onClick={() => pausing.run({ runId: run.id, request: 'pause' })}>
          {t(pauseWords(run.kind).pause)}
        </Button>
      ) : null}
      {run.canResume ? (
        <Button
          kind={mayNeedRollback ? 'plain' : 'primary'}
          busy={resuming.busy}
          onClick={() => resuming.run({ runId: run.id })}
        >
          {t({ en: 'Resume', zh: '继续' })}
        </Button>
      ) : null}
      {run.canCancel ? (
        <Button onClick={() => setAsking('cancel')}>{t({ en: 'Cancel run', zh: '取消任务' })}</Button>
      ) : null}
      {run.canAbandon ? (
        <Button onClick={() => setAsking('abandon')}>{t({ en: 'Abandon…', zh: '放弃…' })}</Button>
      ) : null}
      {resuming.dialog}
      {asking ? <Asking run={run} onClose={() => setAsking(undefined)} /> : null}
    </>
  );
}

type DialogProps = Pick<Props, 'run'> & { onClose: () => void };

function AbandonDialog({ run, onClose }: DialogProps): ReactNode {
  const t = useT();
  const abandoning = useAction('abandonRun', { done: onClose });
  return (
    <ConfirmDialog
      kind="primary"
      open
      onClose={onClose}
      onConfirm={() => abandoning.run({ runId: run.id })}
      busy={abandoning.busy}
      title={t({ en: 'Abandon this run?', zh: '放弃此任务？' })}
      action={t({ en: 'Abandon', zh: '放弃' })}
    >
      <p>
        {t({
          en: 'Deck clears the run’s alert. It undoes nothing and starts no node, and you can still resume the run.',
          zh: 'Deck 将解除该任务的告警，不会撤销任何步骤，也不会启动节点。之后仍可继续该任务。',
        })}
      </p>
      <ErrorNotice error={abandoning.error} />
    </ConfirmDialog>
  );
}

function CancelDialog({ run, onClose }: DialogProps) {
  const t = useT();
  const cancelling = useAction('cancelRun', { done: onClose });
  const pausing = useAction('pauseRun', { done: onClose });
  const error = cancelling.error ?? pausing.error;
  return (
    <LeaveLabel value={{ en: 'Do not cancel', zh: '不取消' }}>
      <ConfirmDialog
        kind="primary"
        open
        onClose={onClose}
        onConfirm={() => cancelling.run({ runId: run.id })}
        busy={cancelling.busy}
        title={t({ en: 'Cancel this run?', zh: '取消此任务？' })}
        action={t({ en: 'Cancel run', zh: '取消任务' })}
      >
        <p>
          {run.status === 'paused'
            ? t({
                en: 'No step is running at the moment. Cancelling does not undo completed steps, and you can resume the run later.',
                zh: '当前没有正在执行的步骤。已完成的步骤不会撤销，之后可以继续该任务。',
              })
            : t({
                en: 'Deck will stop the commands running on the hosts, including their child processes. Completed steps are not undone, and you can resume the run later.',
                zh: '主机上正在执行的命令及其子进程将被终止。已完成的步骤不会撤销，之后可以继续该任务。',
              })}
        </p>
        {run.canWish ? (
          <div className="mt-3 flex flex-col items-start gap-2">
            <p>{t(pauseWords(run.kind).safer)}</p>
            <Button busy={pausing.busy} onClick={() => pausing.run({ runId: run.id, request: 'cancel' })}>
              {t(pauseWords(run.kind).cancel)}
            </Button>
          </div>
        ) : null}
        <ErrorNotice error={error} />
      </ConfirmDialog>
    </LeaveLabel>
  );
}

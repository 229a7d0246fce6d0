'use client';

import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useStart } from '@/components/operations/review/use-start';
import { WaiveButton } from '@/components/operations/review/waive-offer';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { RunView, WaitView } from '@/lib/runs/view';
import { NOTABLE_WAIT_MS, skipCovers, waitSentence } from '@/lib/runs/wait-words';

interface Props {
  run: RunView;
  now: number;
  maySkip: boolean;
}

function LastSeen({ wait: { seen } }: { wait: WaitView }) {
  const t = useT();
  if (!seen) return null;
  return (
    <p className="mt-1 whitespace-pre-line break-words">
      {t({ en: `Last seen: ${seen.en}`, zh: `最近状态：${seen.zh}` })}
    </p>
  );
}

interface NoticeProps {
  wait: WaitView;
  onSkip: (() => void) | undefined;
  waive: ReactNode;
}

function WaitNotice({ wait, onSkip, waive }: NoticeProps) {
  const t = useT();
  const isOpen = wait.state !== 'skipped';
  return (
    <Notice
      kind={wait.state === 'waiting' ? 'info' : 'warning'}
      title={t(waitSentence(wait))}
      action={
        isOpen && onSkip ? (
          <div className="flex flex-wrap gap-2">
            {waive}
            <Button small onClick={onSkip}>
              {t({ en: 'Skip this wait…', zh: '跳过等待…' })}
            </Button>
          </div>
        ) : undefined
      }
    >
      <LastSeen wait={wait} />
      {isOpen ? null : <p className="mt-1">{t(wait.risk)}</p>}
      {isOpen && !onSkip ? (
        <p className="mt-1">
          {t(
            wait.check
              ? {
                  en: 'An administrator can skip this wait, or waive its check.',
                  zh: '管理员可以跳过这项等待，或豁免相应的检查。',
                }
              : { en: 'An administrator can skip this wait.', zh: '管理员可以跳过这项等待。' },
          )}
        </p>
      ) : null}
    </Notice>
  );
}

type DialogProps = Pick<Props, 'run'> & { wait: WaitView; onClose(): void; onDone(): void };

function SkipDialog({ run, wait, onClose, onDone }: DialogProps) {
  const t = useT();
  const skipping = useAction('skipWait', { done: onDone });
  const current = run.waits?.find(({ id, state }) => id === wait.id && state !== 'skipped');
  // The wait ended by itself while the dialog was open.
  if (!current && !skipping.busy) return null;
  return (
    <ConfirmDialog
      kind="primary"
      open
      onClose={onClose}
      onConfirm={(word) => skipping.run({ runId: run.id, waitId: wait.id, word })}
      busy={skipping.busy}
      typed={run.clusterName}
      title={t({ en: 'Skip this wait?', zh: '跳过这项等待？' })}
      action={t({ en: 'Skip and continue', zh: '跳过并继续' })}
    >
      <div className="flex flex-col gap-3">
        <div>
          <p className="font-semibold">{t(waitSentence(current ?? wait))}</p>
          <LastSeen wait={current ?? wait} />
        </div>
        <Notice kind="warning">{t(wait.risk)}</Notice>
        {current?.check ? <p>{t(skipCovers(current.check))}</p> : null}
        <p>
          {t({
            en: 'Skip it only if you have checked the cluster yourself. The run’s other checks still apply. The run and the audit log will show your decision.',
            zh: '请仅在自行核实集群状态后跳过。任务的其他检查照常进行，此决定会记入任务和审计日志。',
          })}
        </p>
        <ErrorNotice error={skipping.error} />
      </div>
    </ConfirmDialog>
  );
}

/** Shows what a run waits for, and the waits that failed or were skipped. */
export function WaitNotices({ run, now, maySkip }: Props) {
  const [chosen, setChosen] = useState<WaitView>();
  const resuming = useStart('resumeFromPage');
  const shown = (run.waits ?? []).filter(
    ({ state, since }) => state !== 'waiting' || now - Date.parse(since) >= NOTABLE_WAIT_MS,
  );
  const close = (): void => setChosen(undefined);
  // An answer for one check covers all of its waits.
  const resumesAfter = (answered: WaitView): boolean =>
    run.canResume &&
    shown.every(
      ({ id, state, check }) =>
        state !== 'failed' || id === answered.id || (check && check === answered.check),
    );
  const proceed = (answered: WaitView): void => {
    close();
    if (resumesAfter(answered)) resuming.run({ runId: run.id });
  };
  return (
    <>
      {shown.map((wait) => (
        <WaitNotice
          key={`${wait.state}:${wait.id}`}
          wait={wait}
          onSkip={maySkip ? () => setChosen(wait) : undefined}
          waive={
            wait.check && (
              <WaiveButton
                clusterId={run.clusterId}
                check={wait.check}
                resumes={resumesAfter(wait)}
                onWaived={() => proceed(wait)}
              />
            )
          }
        />
      ))}
      <ErrorNotice error={run.canResume ? resuming.error : undefined} />
      {resuming.dialog}
      {chosen ? (
        <SkipDialog key={chosen.id} run={run} wait={chosen} onClose={close} onDone={() => proceed(chosen)} />
      ) : null}
    </>
  );
}

'use client';

import { useRouter } from 'next/navigation';
import { lazy, useEffect, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { ChooseTime, StartFields } from '@/components/operations/review/start-fields';
import { checkTerms, noTerms } from '@/components/operations/review/start-terms';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import type { ApproverControl } from '@/lib/change-control/schemas';
import type { Difference } from '@/lib/core/differences';
import { useT, useZone } from '@/lib/core/i18n/client';

const REFRESH_MS = 5000;

/** It brings the labels of all fields, and only a setting's request needs it. */
const Differences = lazy(async () => ({
  default: (await import('@/components/ui/differences')).Differences,
}));

export function SettingDifferences({ changes }: { changes: Difference[] }) {
  return <Differences changes={changes} />;
}

/** Reloads the page's data while a request is open, because another user or the scheduler may close it. */
export function RefreshWhileOpen() {
  const router = useRouter();
  useEffect(() => {
    const timer = setInterval(() => document.hidden || router.refresh(), REFRESH_MS);
    return () => clearInterval(timer);
  }, [router]);
  return null;
}

type Which = { clusterId: string; requestId: string };

export function WithdrawRequest({ which }: { which: Which }) {
  const t = useT();
  const { run, busy, error } = useAction('withdrawRequest');
  return (
    <>
      <ErrorNotice error={error} />
      <Button busy={busy} onClick={() => run(which)}>
        {t({ en: 'Withdraw', zh: '撤回' })}
      </Button>
    </>
  );
}

interface Props {
  which: Which;
  startAt: string | null;
  /** Otherwise the user can only reject. */
  mayApprove: boolean;
  control: ApproverControl;
  /** A setting takes effect at the approval, so it has no start time. */
  isSetting: boolean;
}

/** Lets a second user approve a request, for now or for later, or reject it. */
export function RequestDecision({ which, startAt, mayApprove, control, isSetting }: Props) {
  const t = useT();
  const router = useRouter();
  const [terms, setTerms] = useState(noTerms);
  const verdict = checkTerms(control, terms, useZone(), startAt ? Date.parse(startAt) : 0);
  const approving = useAction('approveRequest', {
    done: (outcome) => outcome.state === 'started' && router.push(`/runs/${outcome.runId}`),
    failed: () => router.refresh(),
  });
  const rejecting = useAction('rejectRequest');
  const timing =
    terms.when !== undefined || startAt !== null
      ? { en: 'Approve for later', zh: '批准并定时执行' }
      : { en: 'Approve and start now', zh: '批准并立即执行' };
  const waits = control.overrideWaits && verdict.options.overrideReason;
  const verb = waits ? { en: 'Request approval of the override', zh: '提交强制执行审批' } : timing;
  return (
    <Panel title={t({ en: 'Your decision', zh: '审批' })}>
      <div className="flex flex-col gap-3 px-4 py-3">
        {mayApprove && !isSetting ? (
          <>
            <StartFields control={control} terms={terms} verdict={verdict} onChange={setTerms} />
            <ChooseTime terms={terms} onChange={setTerms} />
          </>
        ) : null}
        <TextField
          field="note"
          label={t({ en: 'Comment (optional)', zh: '审批意见（可选）' })}
          maxLength={1000}
          value={terms.note}
          onChange={({ target }) => setTerms({ ...terms, note: target.value })}
        />
        <ErrorNotice error={approving.error ?? rejecting.error} />
        <div data-footer className="flex justify-end gap-2">
          <Button busy={rejecting.busy} onClick={() => rejecting.run({ ...which, note: terms.note })}>
            {t({ en: 'Reject', zh: '驳回' })}
          </Button>
          {mayApprove ? (
            <Button
              kind="primary"
              busy={approving.busy}
              blocked={verdict.why && t(verdict.why)}
              onClick={() => approving.run({ ...which, ...verdict.options })}
            >
              {t(isSetting ? { en: 'Approve and apply', zh: '批准并生效' } : verb)}
            </Button>
          ) : null}
        </div>
      </div>
    </Panel>
  );
}

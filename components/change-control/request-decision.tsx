'use client';

import { useRouter } from 'next/navigation';
import { useAction } from '@/components/form/use-action';
import { useFields } from '@/components/form/use-fields';
import { ChooseTime, StartFields } from '@/components/operations/review/start-fields';
import { checkTerms, noTerms } from '@/components/operations/review/start-terms';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import type { ApproverControl } from '@/lib/change-control/schemas';
import { useT, useZone } from '@/lib/core/i18n/client';
import { useReviewNow, type Which } from './use-review-now';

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
  isApprover: boolean;
  control: ApproverControl;
  /** A setting takes effect at the approval, so it has no start time. */
  isSetting: boolean;
}

/** Lets a second user approve a request, for now or for later, or reject it. */
export function RequestDecision({ which, startAt, isApprover, control, isSetting }: Props) {
  const t = useT();
  const router = useRouter();
  const form = useFields({ terms: noTerms });
  const { terms } = form.values;
  const { data, isPending, isError, refetch } = useReviewNow(which, isApprover);
  const mayApprove = !isError && data?.now !== undefined && !data.now.obstacle;
  const verdict = checkTerms(control, terms, useZone(), startAt ? Date.parse(startAt) : 0);
  const approving = useAction('approveRequest', {
    done: (outcome) => outcome.state === 'started' && router.push(`/runs/${outcome.runId}`),
    failed: () => void refetch(),
  });
  const rejecting = useAction('rejectRequest');
  const timing =
    terms.when !== undefined || startAt !== null
      ? { en: 'Approve for later', zh: '批准并定时执行' }
      : { en: 'Approve and start now', zh: '批准并立即执行' };
  const waits = control.overrideWaits && verdict.options.overrideReason;
  const verb = waits ? { en: 'Request approval of the override', zh: '提交强制执行审批' } : timing;
  // The decision appears only with the review that it rests on.
  if (isApprover && isPending) return null;
  return (
    <Panel title={t({ en: 'Your decision', zh: '审批' })}>
      {/* It has no submit button, so Enter decides nothing. */}
      <Form form={form} className="flex flex-col gap-3 px-4 py-3">
        {mayApprove && !isSetting ? (
          <>
            <StartFields form={form} control={control} verdict={verdict} />
            <ChooseTime form={form} />
          </>
        ) : null}
        <TextField
          {...form.field('terms.note', 'note')}
          label={{ en: 'Comment (optional)', zh: '审批意见（可选）' }}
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
              onClick={() => form.ifValid(() => approving.run({ ...which, ...verdict.options }))}
            >
              {t(isSetting ? { en: 'Approve and apply', zh: '批准并生效' } : verb)}
            </Button>
          ) : null}
        </div>
      </Form>
    </Panel>
  );
}

import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { RequestDecision, WithdrawRequest } from '@/components/change-control/request-decision';
import { RequestFacts } from '@/components/change-control/request-facts';
import { RequestReview } from '@/components/change-control/request-review';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { DryRun } from '@/components/operations/review/dry-run';
import { buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { PageHeader } from '@/components/ui/panel';
import { approverControl } from '@/lib/change-control/approvers';
import { requestHold } from '@/lib/change-control/hold';
import { clusterOfRequest, getRequest } from '@/lib/change-control/queries';
import { openStates } from '@/lib/change-control/store';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { actorOf, pageUser } from '@/lib/identity/auth/session';

export const metadata: Metadata = { title: 'Request · 申请' };

export default async function RequestPage({ params }: { params: Promise<{ requestId: string }> }) {
  await pageUser('viewer', 'any');
  const { requestId: id } = await params;
  const clusterId = (await clusterOfRequest(id)) ?? notFound();
  const user = await pageUser('viewer', { clusterId });
  const ref = { clusterId, id };
  const which = { clusterId, requestId: id };
  const [t, request] = await Promise.all([getT(), getRequest(ref, user.role).then(withRemedies)]);
  const { state, startAt, runId, review } = request;
  const hold = await requestHold(ref);
  const isOpen = openStates.includes(state);
  const isOwn = request.requestedById === user.id;
  const actor = await actorOf(user);
  const mayAct = isOpen && hasRole(user.role, 'operator');
  const { objection, ...control } = await approverControl(ref, actor);
  const overriderId = mayAct ? control.overriderId : undefined;
  const decides = mayAct && (!isOwn || overriderId !== undefined);
  const isApprover = decides && !objection;
  const toRun = runId && (
    <Link className={buttonClass('primary')} href={`/runs/${runId}`}>
      {t({ en: 'Open the run', zh: '查看任务' })}
    </Link>
  );
  const withdraw = mayAct && isOwn && <WithdrawRequest which={which} />;
  const waiting = {
    en: 'Another operator of this cluster must approve your request.',
    zh: '您的申请须由该集群的另一位操作员批准。',
  };
  const overridden =
    overriderId === user.id
      ? {
          en: 'The requester or another operator of this cluster must approve your override of the change freeze.',
          zh: '您提出的冻结期强制执行须由申请人或该集群的另一位操作员批准。',
        }
      : {
          en: 'An administrator has approved this request and wants to override the change freeze. If you approve, the run starts during the freeze.',
          zh: '管理员已同意该申请，并提出在冻结期内强制执行。您批准后，任务将在冻结期内开始。',
        };
  return (
    <>
      <PageHeader
        title={
          <>
            {t(request.title)} <EnvironmentBadge environment={request.environment} />
          </>
        }
        lead={isOwn && state === 'pending' && !overriderId && t(waiting)}
        actions={toRun || withdraw}
      />
      <div className="flex flex-col gap-3">
        {hold ? <Notice kind="warning">{t(hold)}</Notice> : null}
        {overriderId ? <Notice kind="warning">{t(overridden)}</Notice> : null}
        <ErrorNotice error={request.error ?? undefined} />
        <RequestReview
          stored={review}
          which={which}
          isApprover={isApprover}
          tools={mayAct && !review.isSetting && <DryRun name="dryRunRequest" input={which} />}
        />
        <RequestFacts request={request} />
        {decides && state === 'pending' && objection && !hold ? (
          <Notice title={t({ en: 'You cannot approve this request', zh: '您不能批准该申请' })}>
            {t(objection.text)}
          </Notice>
        ) : null}
        {decides ? (
          <RequestDecision
            which={which}
            startAt={startAt}
            isApprover={isApprover}
            control={control}
            isSetting={review.isSetting ?? false}
          />
        ) : null}
      </div>
    </>
  );
}

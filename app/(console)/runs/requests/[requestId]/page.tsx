import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import {
  RefreshWhileOpen,
  RequestDecision,
  RequestDryRun,
  WithdrawRequest,
} from '@/components/change-control/request-decision';
import { RequestFacts } from '@/components/change-control/request-facts';
import { DocumentDiffs } from '@/components/operations/configure/document-diffs';
import { ReviewBody } from '@/components/operations/review/review-body';
import { buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { PageHeader, Panel } from '@/components/ui/panel';
import { requestHold } from '@/lib/change-control/hold';
import { approverControl, clusterOfRequest, getRequest } from '@/lib/change-control/queries';
import { openStates } from '@/lib/change-control/store';
import { mergeSameDiffs } from '@/lib/cluster/revisions/same-diffs';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { hasRole } from '@/lib/core/roles';
import { pageUser } from '@/lib/identity/auth/session';

export const metadata: Metadata = { title: 'Request · 申请' };

const OPEN_LINES = 30;

export default async function RequestPage({ params }: { params: Promise<{ requestId: string }> }) {
  await pageUser('viewer', 'any');
  const { requestId: id } = await params;
  const clusterId = (await clusterOfRequest(id)) ?? notFound();
  const user = await pageUser('viewer', { clusterId });
  const which = { clusterId, id };
  const [t, request] = await Promise.all([getT(), getRequest(which, user.role).then(withRemedies)]);
  const { state, startAt, runId, review } = request;
  const hold = await requestHold(which);
  const isOpen = openStates.includes(state);
  const mayAct = isOpen && hasRole(user.role, 'operator');
  const diffLines = mergeSameDiffs(review.diffs).reduce((sum, { lines }) => sum + lines.length + 2, 0);
  const isOwn = request.requestedById === user.id;
  const control = mayAct ? await approverControl(which, user.role) : undefined;
  const overriderId = control?.overriderId;
  const toRun = runId && (
    <Link className={buttonClass('primary')} href={`/runs/${runId}`}>
      {t({ en: 'Open the run', zh: '查看任务' })}
    </Link>
  );
  const withdraw = mayAct && isOwn && <WithdrawRequest which={{ clusterId, requestId: id }} />;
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
        title={t(request.title)}
        lead={isOwn && state === 'pending' && !overriderId && t(waiting)}
        actions={toRun || withdraw}
      />
      <div className="flex flex-col gap-3">
        {isOpen ? <RefreshWhileOpen /> : null}
        {hold ? <Notice kind="warning">{t(hold)}</Notice> : null}
        {overriderId ? <Notice kind="warning">{t(overridden)}</Notice> : null}
        <ErrorNotice error={request.error ?? undefined} />
        <div className="flex flex-col gap-3 rounded border border-line bg-panel p-4 empty:hidden">
          <ReviewBody
            review={review}
            hazardsTitle={{ en: 'Hazards that the requester accepted', zh: '申请人已接受的风险' }}
            tools={mayAct && !review.isSetting && <RequestDryRun which={{ clusterId, requestId: id }} />}
          >
            {review.meaning?.length ? (
              <div>
                <h2 className="font-semibold">{t({ en: 'Impact', zh: '影响' })}</h2>
                <ul className="list-disc pl-5">
                  {review.meaning.map((text) => (
                    <li key={text.en}>{t(text)}</li>
                  ))}
                </ul>
              </div>
            ) : null}
            {review.diffs.length > 0 ? (
              <Panel>
                <FoldRow title={t({ en: 'Differences', zh: '差异' })} open={diffLines <= OPEN_LINES}>
                  <DocumentDiffs diffs={review.diffs} />
                </FoldRow>
              </Panel>
            ) : null}
          </ReviewBody>
        </div>
        <RequestFacts request={request} />
        {control && (!isOwn || overriderId) ? (
          <RequestDecision
            which={{ clusterId, requestId: id }}
            startAt={startAt}
            mayApprove={state === 'pending'}
            control={control}
            isSetting={review.isSetting ?? false}
          />
        ) : null}
      </div>
    </>
  );
}

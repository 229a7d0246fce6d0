import type { Metadata } from 'next';
import { RequestsTable } from '@/components/change-control/requests-table';
import { RulesForm } from '@/components/change-control/rules-form';
import { RulesSummary } from '@/components/change-control/rules-summary';
import { UnlockPanel } from '@/components/change-control/unlock-panel';
import { DialogButton } from '@/components/ui/dialog-button';
import { EmptyState, Panel } from '@/components/ui/panel';
import { locksDirectChanges } from '@/lib/change-control/direct-changes';
import { listRequests } from '@/lib/change-control/queries';
import { rulesOf } from '@/lib/change-control/rules';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps } from '../../../../page-props';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Change control · 变更管控' };

export default async function ChangeControlPage({ params }: ClusterPageProps) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const [t, rules, requests] = await Promise.all([
    getT(),
    rulesOf(id),
    listRequests({ clusterIds: [id], take: 100 }),
  ]);
  const mayEdit = hasRole(user.role, 'administrator');
  const title = t({ en: 'Change control', zh: '变更管控' });
  const edit = mayEdit && (
    <DialogButton small wide kind="primary" label={t({ en: 'Edit…', zh: '编辑…' })} title={title}>
      <RulesForm clusterId={id} initial={rules} />
    </DialogButton>
  );
  return (
    <>
      <Panel title={title} actions={edit}>
        <RulesSummary rules={rules} mayEdit={mayEdit} />
      </Panel>
      {locksDirectChanges(rules) ? (
        <UnlockPanel clusterId={id} unlockedUntil={rules.unlockedUntil} mayUnlock={mayEdit} />
      ) : null}
      <Panel title={t({ en: 'Requests, newest first', zh: '申请（按时间倒序）' })}>
        {requests.length === 0 ? (
          <EmptyState title={t({ en: 'No requests yet', zh: '还没有申请' })}>
            {t({
              en: 'When an operation needs approval, or you choose a later start time for it, Deck creates a request and lists it here.',
              zh: '需要审批或定时执行的任务会显示在这里。',
            })}
          </EmptyState>
        ) : (
          <RequestsTable requests={requests} />
        )}
      </Panel>
    </>
  );
}

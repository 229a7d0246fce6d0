import type { Metadata } from 'next';
import { OpenRequests } from '@/components/change-control/open-requests';
import { RunsTable } from '@/components/runs/runs-table';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { visibleClusters } from '@/lib/core/access/access';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { listRuns } from '@/lib/runs/queries';

export const metadata: Metadata = { title: 'Runs · 任务' };

const shown = 100;

export default async function RunsPage() {
  const { access } = await pageUser('viewer', 'any');
  const [t, runs] = await Promise.all([
    getT(),
    listRuns({ clusterId: visibleClusters(access), limit: shown }),
  ]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Runs', zh: '任务' })}
        lead={t({
          en: 'Every operation that has been run on your clusters, newest first.',
          zh: '对集群执行过的每一次操作，按时间倒序。',
        })}
      />
      <OpenRequests clusterIds={visibleClusters(access)?.in} />
      <Panel>
        {runs.length === 0 ? (
          <EmptyState title={t({ en: 'No runs yet', zh: '还没有任务' })}>
            {t({
              en: 'A run appears here when you deploy a cluster.',
              zh: '部署集群后，任务会显示在这里。',
            })}
          </EmptyState>
        ) : (
          <RunsTable runs={runs} />
        )}
      </Panel>
    </>
  );
}

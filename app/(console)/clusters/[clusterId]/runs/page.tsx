import type { Metadata } from 'next';
import { OpenRequests } from '@/components/change-control/open-requests';
import { RunsTable } from '@/components/runs/runs-table';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { rulesPath } from '@/lib/change-control/words';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { listRuns } from '@/lib/runs/queries';
import { clusterOr404 } from '../cluster';

export const metadata: Metadata = { title: 'Runs · 任务' };

const shown = 100;

export default async function ClusterRunsPage({ params }: { params: Promise<{ clusterId: string }> }) {
  await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const [t, runs] = await Promise.all([getT(), listRuns({ clusterId: id, limit: shown })]);
  return (
    <>
      <OpenRequests clusterIds={[id]} />
      <Panel
        actions={
          <>
            <Link className={buttonClass('quiet', true)} href={`/clusters/${id}/work`}>
              {t({ en: 'DolphinDB’s jobs', zh: 'DolphinDB 作业' })}
            </Link>
            <Link className={buttonClass('plain', true)} href={rulesPath(id)}>
              {t({ en: 'Change control', zh: '变更管控' })}
            </Link>
          </>
        }
        title={t({ en: 'Runs of this cluster, newest first', zh: '本集群的任务（按时间倒序）' })}
      >
        {runs.length === 0 ? (
          <EmptyState title={t({ en: 'No runs yet', zh: '还没有任务' })}>
            {t({
              en: 'A run is the record of one operation. Runs appear here when you start, stop or change the cluster.',
              zh: '对集群执行操作或修改后，任务会显示在这里。',
            })}
          </EmptyState>
        ) : (
          <RunsTable runs={runs} oneCluster />
        )}
      </Panel>
    </>
  );
}

import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { getT } from '@/lib/core/i18n/locale';
import { openDeployment } from '@/lib/operations/deploy/step-state';

/** Leads from any step to the run in progress, or to the deployment that did not finish. */
export async function RunNotice({
  cluster: { id, activeRun },
}: {
  cluster: ClusterView;
}): Promise<ReactNode> {
  const t = await getT();
  const runId = activeRun ?? (await openDeployment(id))?.runId;
  if (!runId) return null;
  return (
    <Notice
      kind={activeRun ? 'info' : 'warning'}
      title={t(
        activeRun
          ? { en: 'A run is in progress on this cluster.', zh: '该集群有正在执行的任务。' }
          : { en: 'The last deployment did not finish.', zh: '上次部署未完成。' },
      )}
      action={
        <Link className={buttonClass('plain', true)} href={`/clusters/new/${id}/runs/${runId}`}>
          {t(activeRun ? { en: 'Show progress', zh: '查看进度' } : { en: 'See why', zh: '查看原因' })}
        </Link>
      }
    />
  );
}

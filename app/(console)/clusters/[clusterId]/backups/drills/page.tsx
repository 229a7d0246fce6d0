import type { Metadata } from 'next';
import { DrillsTable } from '@/components/table-backups/restore/drills-table';
import { DrillButton } from '@/components/table-backups/restore/point-buttons';
import { RehearsalPanel } from '@/components/table-backups/restore/rehearsal-panel';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { listDrills, newestPoint } from '@/lib/table-backups/restore/drill-report';
import type { ClusterPageProps, SearchProps } from '../../../../page-props';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Restore drills · 恢复演练' };

const PAGE_SIZE = 12;

export default async function DrillsPage({ params, searchParams }: ClusterPageProps & SearchProps) {
  const user = await pageUser('viewer', params);
  const { id: clusterId } = await clusterOr404((await params).clusterId);
  const page = Number(/^[1-9]\d{0,4}$/.exec(String((await searchParams).page))?.[0] ?? 1);
  const [t, drills, point, rehearsal] = await Promise.all([
    getT(),
    listDrills({ clusterId }, { skip: (page - 1) * PAGE_SIZE, take: PAGE_SIZE + 1 }),
    newestPoint({ clusterId }),
    storedRehearsal(clusterId),
  ]);
  const base = `/clusters/${clusterId}/backups/drills`;
  const button = buttonClass('plain', true);
  const actions = (
    <>
      {page > 1 ? (
        <Link className={button} href={`${base}?page=${page - 1}`}>
          {t({ en: 'Newer', zh: '较新' })}
        </Link>
      ) : null}
      {drills.length > PAGE_SIZE ? (
        <Link className={button} href={`${base}?page=${page + 1}`}>
          {t({ en: 'Older', zh: '更早' })}
        </Link>
      ) : null}
      {point && hasRole(user.role, 'operator') ? (
        <DrillButton primary clusterId={clusterId} pointId={point.id} />
      ) : null}
    </>
  );
  return (
    <>
      <Panel title={t({ en: 'Restore drills', zh: '恢复演练' })} actions={actions}>
        {drills.length > 0 ? (
          <DrillsTable base={base} drills={drills.slice(0, PAGE_SIZE)} t={t} />
        ) : (
          <EmptyState
            title={t({ en: 'No restore drills yet', zh: '还没有恢复演练' })}
            action={
              <Link className={buttonClass()} href={`/clusters/${clusterId}/backups/tables`}>
                {t({ en: 'Go to backup policies', zh: '前往备份策略' })}
              </Link>
            }
          >
            {t({
              en: 'A drill restores a backup into a temporary database, and measures how long that takes. You can schedule drills in a backup policy.',
              zh: '演练会将备份恢复到临时库，并记录耗时。可以在备份策略中设置定期演练。',
            })}
          </EmptyState>
        )}
      </Panel>
      <RehearsalPanel
        clusterId={clusterId}
        result={rehearsal?.result}
        incomplete={rehearsal?.incomplete}
        mayRehearse={hasRole(user.role, 'operator')}
      />
    </>
  );
}

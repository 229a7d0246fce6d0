import type { Metadata } from 'next';
import { FindPoints } from '@/components/table-backups/backup/find-points';
import { PointsTable } from '@/components/table-backups/backup/points-table';
import { KeptTables } from '@/components/table-backups/restore/kept-tables';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { searchableHosts } from '@/lib/table-backups/policies/find-points';
import { pointRows } from '@/lib/table-backups/policies/point-rows';
import { destinationsOf } from '@/lib/table-backups/policies/view';
import { policiesOf } from '@/lib/table-backups/restore-points/store';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Restore points · 恢复点' };

export default async function RestorePointsPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const [t, points] = await Promise.all([getT(), pointRows(id)]);
  const find = can(user.access, 'administrator') && (
    <FindPoints
      clusterId={id}
      hosts={await searchableHosts(id)}
      usual={(await policiesOf(id))[0]?.directory ?? (await destinationsOf(id)).directory}
    />
  );
  return (
    <>
      <Panel
        actions={find}
        title={t({ en: `Restore points (${points.length})`, zh: `恢复点（${points.length}）` })}
      >
        {points.length > 0 ? (
          <PointsTable
            clusterId={id}
            points={points}
            mayOperate={hasRole(user.role, 'operator')}
            isAdministrator={hasRole(user.role, 'administrator')}
          />
        ) : (
          <EmptyState
            title={t({ en: 'No restore points yet', zh: '还没有恢复点' })}
            action={
              <Link className={buttonClass()} href={`/clusters/${id}/backups/tables`}>
                {t({ en: 'Go to backup policies', zh: '前往备份策略' })}
              </Link>
            }
          >
            {t({
              en: 'Each table backup creates a restore point, which is a copy of the tables at that time. Later backups never change an existing restore point.',
              zh: '每次库表备份都会生成一个恢复点，即这些表在备份时刻的副本。之后的备份不会改动已有的恢复点。',
            })}
          </EmptyState>
        )}
      </Panel>
      <KeptTables clusterId={id} mayOperate={hasRole(user.role, 'operator')} />
    </>
  );
}

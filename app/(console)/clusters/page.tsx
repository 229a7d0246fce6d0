import { Plus } from 'lucide-react';
import type { Metadata } from 'next';
import { ClusterTable } from '@/components/cluster/cluster-table';
import { DestroyedTable } from '@/components/cluster/destroyed-table';
import { DraftTable } from '@/components/cluster/draft-table';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { listClusters } from '@/lib/cluster/records/queries';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { statusSettings } from '@/lib/platform/settings/status';

export const metadata: Metadata = { title: 'Clusters · 集群' };

export default async function ClustersPage() {
  const user = await pageUser('viewer', 'any');
  const [t, clusters] = await Promise.all([getT(), listClusters(user.access)]);
  const mayOperate = hasRole(user.role, 'operator');
  const deployed = clusters.filter((cluster) => cluster.deployed);
  const drafts = clusters.filter((cluster) => !cluster.deployed && !cluster.destroyed);
  const destroyed = clusters.filter((cluster) => cluster.destroyed);
  const ways = mayOperate ? (
    <div className="flex flex-wrap gap-2">
      <Link href="/clusters/take-over" className={buttonClass()}>
        {t({ en: 'Take over a running cluster', zh: '接管运行中的集群' })}
      </Link>
      <Link href="/clusters/new" className={buttonClass('primary')}>
        <Plus aria-hidden className="size-4" />
        {t({ en: 'Deploy a cluster', zh: '部署集群' })}
      </Link>
    </div>
  ) : undefined;
  return (
    <>
      <PageHeader
        title={t({ en: 'Clusters', zh: '集群' })}
        actions={clusters.length > 0 ? ways : undefined}
      />
      {clusters.length === 0 ? (
        <Panel>
          <EmptyState title={t({ en: 'No clusters yet', zh: '还没有集群' })} action={ways}>
            {t(
              !user.access.deck
                ? {
                    en: 'Ask an administrator to give you access to a cluster.',
                    zh: '请联系管理员为您授予集群的访问权限。',
                  }
                : {
                    en: 'Deck guides you through six steps, from unpacking DolphinDB on your servers to the first query. You see every command and file before anything runs. You can also take over a cluster that is already running.',
                    zh: 'Deck 将引导您完成六个步骤：从在服务器上解压 DolphinDB 到第一次查询。执行之前会展示每条命令和每个文件。已在运行的集群可直接接管。',
                  },
            )}
          </EmptyState>
        </Panel>
      ) : (
        <div className="flex flex-col gap-4">
          {deployed.length > 0 ? (
            <Panel>
              <ClusterTable clusters={deployed} pollS={statusSettings().idleS} />
            </Panel>
          ) : null}
          {drafts.length > 0 ? (
            <Panel title={t({ en: 'Drafts', zh: '草稿' })}>
              <DraftTable drafts={drafts} mayOperate={mayOperate} />
            </Panel>
          ) : null}
          {destroyed.length > 0 ? (
            <Panel title={t({ en: 'Destroyed', zh: '已销毁' })}>
              <DestroyedTable clusters={destroyed} />
            </Panel>
          ) : null}
        </div>
      )}
    </>
  );
}

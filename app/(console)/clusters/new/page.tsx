import type { Metadata } from 'next';
import { NewCluster } from '@/components/operations/deploy/new-cluster';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { inventoryFor } from '@/lib/inventory/hosts/tried-logins';

export const metadata: Metadata = { title: 'New cluster · 新建集群' };

export default async function NewClusterPage() {
  const user = await pageUser('operator');
  const [t, forHosts] = await Promise.all([getT(), inventoryFor(user)]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Deploy a cluster', zh: '部署集群' })}
        lead={t({
          en: 'Name the cluster and choose its hosts. Nothing changes on them until you confirm the plan.',
          zh: '为集群命名并选择主机。确认计划之前，Deck 不会改动主机。',
        })}
      />
      <NewCluster {...forHosts} />
    </>
  );
}

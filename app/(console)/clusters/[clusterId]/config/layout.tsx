import { ChangeBar } from '@/components/operations/configure/change-bar';
import { ConfigProvider } from '@/components/operations/configure/config-provider';
import { ReviewDialog } from '@/components/operations/configure/review-dialog';
import { SubTabs } from '@/components/operations/configure/sub-tabs';
import { Notice } from '@/components/ui/notice';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { navigation } from '@/lib/search/navigation';
import type { ClusterLayoutProps } from '../../../page-props';
import { clusterOr404 } from '../cluster';

export default async function ConfigLayout({ children, params }: ClusterLayoutProps) {
  const user = await pageUser('viewer', params);
  const { clusterId } = await params;
  const [cluster, t] = await Promise.all([clusterOr404(clusterId), getT()]);
  if (!cluster.deployed)
    return (
      <Notice>
        {t({
          en: 'The cluster is not deployed yet. Edit its configuration in the deployment wizard.',
          zh: '集群尚未部署完成；在此之前请在部署向导中修改配置。',
        })}
      </Notice>
    );
  return (
    <ConfigProvider clusterId={clusterId} userId={user.id} mayEdit={hasRole(user.role, 'operator')}>
      <SubTabs
        sections={navigation(user.access, t, { id: clusterId, capabilities: capabilitiesOf(cluster.spec) })}
      />
      {children}
      <ChangeBar />
      <ReviewDialog />
    </ConfigProvider>
  );
}

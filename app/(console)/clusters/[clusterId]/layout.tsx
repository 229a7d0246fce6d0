import { redirect } from 'next/navigation';
import { ChangeNotice } from '@/components/change-control/change-notice';
import { ClusterHeader } from '@/components/cluster/cluster-header';
import { ClusterTabs } from '@/components/cluster/cluster-tabs';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { LiveNotices } from '@/components/cluster/live-notices';
import { ScheduleNotice } from '@/components/cluster/schedule-notice';
import { WhenCalm } from '@/components/cluster/when-calm';
import { CapabilitiesProvider } from '@/components/monitoring/status/capabilities';
import { InitialStatus } from '@/components/monitoring/status/live-provider';
import { ClusterActions } from '@/components/operations/cluster-actions/cluster-actions';
import { DestroyedCluster } from '@/components/operations/cluster-actions/destroyed-cluster';
import { NewPassword } from '@/components/operations/deploy/new-password';
import { MarkedDialogs } from '@/components/ui/dialog';
import { HostNames } from '@/components/ui/host-names';
import { PageHeader } from '@/components/ui/panel';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import { passwordRules } from '@/lib/cluster/records/password';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { initialStatus } from '@/lib/monitoring/overview/initial-status';
import { statusOf } from '@/lib/monitoring/status/status';
import { remainsOf } from '@/lib/operations/destroy/remains';
import { offersDestroy, offersNewPassword } from '@/lib/page-data/cluster-values';
import { navigation } from '@/lib/search/navigation';
import type { ClusterLayoutProps } from '../../page-props';
import { clusterOr404 } from './cluster';
import { ServerWarnings } from './feature-gate';
import { headerVerdict } from './verdict';

export default async function ClusterLayout({ children, params }: ClusterLayoutProps) {
  const user = await pageUser('viewer', params);
  const { clusterId } = await params;
  const cluster = await clusterOr404(clusterId);
  const mayOperate = hasRole(user.role, 'operator');
  const mayDeploy = can(user.access, 'operator');
  const mayDestroy = hasRole(user.role, 'administrator') && (await offersDestroy(clusterId));
  const remains = cluster.destroyed && (await remainsOf(clusterId));
  if (remains)
    return <DestroyedCluster id={clusterId} name={cluster.name} remains={remains} mayDestroy={mayDestroy} />;
  if (!cluster.deployed) {
    if (mayDeploy) redirect(`/clusters/new/${clusterId}`);
    return (
      <>
        <PageHeader title={cluster.name} lead={cluster.installDir} />
        {children}
      </>
    );
  }
  const { environment } = cluster;
  const capabilities = capabilitiesOf(cluster.spec);
  return (
    <InitialStatus status={initialStatus(statusOf(clusterId), cluster.hostList)}>
      <CapabilitiesProvider value={capabilities}>
        <HostNames hosts={cluster.hostList}>
          <MarkedDialogs mark={environment && <EnvironmentBadge environment={environment} />}>
            <div className="flex flex-col gap-3">
              <ClusterHeader
                clusterId={clusterId}
                name={cluster.name}
                environment={environment}
                verdict={await headerVerdict(clusterId)}
                actions={
                  mayOperate ? (
                    <ClusterActions
                      id={clusterId}
                      name={cluster.name}
                      mayRemove={mayDeploy}
                      mayDestroy={mayDestroy}
                      environment={environment}
                      isAdministrator={hasRole(user.role, 'administrator')}
                    />
                  ) : undefined
                }
              />
              <LiveNotices clusterId={clusterId} />
              <ChangeNotice clusterId={clusterId} />
              <ScheduleNotice clusterId={clusterId} />
              {mayOperate && (await offersNewPassword(clusterId)) ? (
                <WhenCalm clusterId={clusterId} hash="#password">
                  <NewPassword
                    clusterId={clusterId}
                    user={cluster.consoleUser}
                    rules={passwordRules(cluster.spec)}
                  />
                </WhenCalm>
              ) : null}
              <ServerWarnings clusterId={clusterId} />
              <ClusterTabs
                clusterId={clusterId}
                name={cluster.name}
                sections={navigation(user.access, await getT(), { id: clusterId, capabilities })}
                installDir={cluster.installDir}
                https={await httpsAliases(cluster)}
                hostIds={Object.fromEntries(cluster.hostList.map(({ address, id }) => [address, id]))}
                mayOperate={mayOperate}
              />
              {children}
            </div>
          </MarkedDialogs>
        </HostNames>
      </CapabilitiesProvider>
    </InitialStatus>
  );
}

import type { Metadata } from 'next';
import { ContainerServices } from '@/components/cluster/container-services';
import { CommandsPanel } from '@/components/operations/cluster-actions/commands-panel';
import { SystemdPanel } from '@/components/operations/cluster-actions/systemd-panel';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { comeBackAfter, controllersToRestart } from '@/lib/operations/services/auto-restart';
import { or404 } from '../../../or-404';

export const metadata: Metadata = { title: 'Services · 系统服务' };

export default async function ServicesPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { clusterId } = await params;
  const props = { clusterId, mayOperate: hasRole(user.role, 'operator') };
  if ((await or404(resolveCluster(clusterId))).containerized) {
    const seconds = await comeBackAfter(clusterId).catch(() => undefined);
    const toRestart = seconds === undefined ? [] : await controllersToRestart(clusterId, seconds);
    return <ContainerServices {...props} seconds={seconds} toRestart={toRestart} />;
  }
  return (
    <div className="flex flex-col gap-4">
      <SystemdPanel {...props} />
      <CommandsPanel
        clusterId={clusterId}
        mayOperate={props.mayOperate}
        mayEdit={can(user.access, 'operator')}
      />
    </div>
  );
}

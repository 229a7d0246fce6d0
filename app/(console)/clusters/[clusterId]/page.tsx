import type { Metadata } from 'next';
import { DraftSummary } from '@/components/cluster/draft-summary';
import { HealthSummary } from '@/components/health/health-summary';
import { LiveOverview } from '@/components/monitoring/overview/live-overview';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from './cluster';
import { initialVerdict } from './verdict';

export const metadata: Metadata = { title: 'Cluster · 集群' };

export default async function ClusterPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const cluster = await clusterOr404((await params).clusterId);
  // Operators are redirected to the wizard. Other users see a summary of the draft.
  if (!cluster.deployed) return <DraftSummary cluster={cluster} />;
  const hostIds = Object.fromEntries(cluster.hostList.map(({ address, id }) => [address, id]));
  return (
    <>
      <HealthSummary
        clusterId={cluster.id}
        initial={await initialVerdict(cluster.id)}
        hostIds={hostIds}
        mayOperate={hasRole(user.role, 'operator')}
      />
      <LiveOverview
        clusterId={cluster.id}
        hosts={cluster.hostList}
        hostIds={hostIds}
        https={await httpsAliases(cluster)}
        mayOperate={hasRole(user.role, 'operator')}
      />
    </>
  );
}

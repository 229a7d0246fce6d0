import type { Metadata } from 'next';
import { HealthPage } from '@/components/health/health-page';
import { WriteProbe } from '@/components/health/write-probe';
import { hasRole } from '@/lib/core/access/roles';
import { isWriteProbeOn } from '@/lib/health/write-probe';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../cluster';
import { ClusterCertificates, RejectedClusterLogin } from './cluster-access';

export const metadata: Metadata = { title: 'Health · 健康状况' };

export default async function Page({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  return (
    <>
      <RejectedClusterLogin clusterId={id} userRole={user.role} />
      <HealthPage clusterId={id} mayOperate={hasRole(user.role, 'operator')}>
        <WriteProbe
          clusterId={id}
          enabled={await isWriteProbeOn(id)}
          mayChange={hasRole(user.role, 'administrator')}
        />
      </HealthPage>
      <ClusterCertificates clusterId={id} userRole={user.role} />
    </>
  );
}

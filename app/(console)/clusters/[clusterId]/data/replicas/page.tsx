import type { Metadata } from 'next';
import { ReplicasPage } from '@/components/operations/replicas/replicas-page';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps } from '../../../../page-props';
import { clusterOr404 } from '../../cluster';
import { FeatureGate } from '../../feature-gate';
import { LayoutGate } from '../../layout-gate';

export const metadata: Metadata = { title: 'Replicas · 副本' };

export default async function ReplicasRoute({ params }: ClusterPageProps) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  return (
    <LayoutGate clusterId={id} requires="replicas">
      <FeatureGate clusterId={id} feature="replicaHealth">
        <ReplicasPage clusterId={id} mayOperate={hasRole(user.role, 'operator')} />
      </FeatureGate>
    </LayoutGate>
  );
}

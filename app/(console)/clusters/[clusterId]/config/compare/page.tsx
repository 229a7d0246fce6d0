import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { CompareClusters } from '@/components/operations/configure/compare-clusters';
import { listClusters } from '@/lib/cluster/records/queries';
import { can } from '@/lib/core/access/access';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps, SearchProps } from '../../../../page-props';

export const metadata: Metadata = { title: 'Compare · 集群对比' };

export default async function ComparePage({
  params,
  searchParams,
}: ClusterPageProps & SearchProps): Promise<ReactNode> {
  const { access } = await pageUser('viewer', params);
  const { from, to, take = [] } = await searchParams;
  const clusters = (await listClusters(access))
    .filter(({ deployed }) => deployed)
    .map(({ id, name, environment }) => ({ id, name, environment, mayEdit: can(access, 'operator', id) }));
  return (
    <CompareClusters
      clusters={clusters}
      otherId={[from ?? to].flat()[0]}
      isTarget={from !== undefined}
      brought={[take].flat()}
    />
  );
}

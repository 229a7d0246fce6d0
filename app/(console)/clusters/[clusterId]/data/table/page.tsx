import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { TableView } from '@/components/workspace/data/table-view';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { TableRef } from '@/lib/workspace/data/types';
import type { ClusterPageProps, SearchProps } from '../../../../page-props';
import { clusterOr404 } from '../../cluster';
import { FeatureGate } from '../../feature-gate';

export const metadata: Metadata = { title: 'Table · 数据表' };

export default async function TablePage({ params, searchParams }: ClusterPageProps & SearchProps) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const table = TableRef.omit({ mark: true }).safeParse(await searchParams);
  if (!table.success) notFound();
  return (
    <FeatureGate clusterId={id} feature="data">
      <TableView clusterId={id} table={table.data} mayRead={hasRole(user.role, 'operator')} />
    </FeatureGate>
  );
}

import type { Metadata } from 'next';
import { NodesConfig } from '@/components/config/nodes-config';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps, SearchProps } from '../../../../page-props';

export const metadata: Metadata = { title: 'Nodes Config · 节点配置' };

export default async function NodesConfigPage({ params, searchParams }: ClusterPageProps & SearchProps) {
  await pageUser('viewer', params);
  const { node } = await searchParams;
  return <NodesConfig node={[node].flat()[0]} />;
}

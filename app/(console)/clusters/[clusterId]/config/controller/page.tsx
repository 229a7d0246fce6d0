import type { Metadata } from 'next';
import { ControllerConfig } from '@/components/config/controller-config';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps, SearchProps } from '../../../../page-props';

export const metadata: Metadata = { title: 'Controller Config · 控制节点配置' };

export default async function ControllerConfigPage({ params, searchParams }: ClusterPageProps & SearchProps) {
  await pageUser('viewer', params);
  const { node } = await searchParams;
  return <ControllerConfig node={[node].flat()[0]} />;
}

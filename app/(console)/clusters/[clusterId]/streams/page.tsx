import type { Metadata } from 'next';
import { StreamsPage } from '@/components/monitoring/streams/streams-page';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../cluster';

export const metadata: Metadata = { title: 'Streams · 流数据' };

interface Props {
  params: Promise<{ clusterId: string }>;
  searchParams: Promise<{ filter?: string | string[] }>;
}

export default async function Page({ params, searchParams }: Props) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const { filter = '' } = await searchParams;
  return (
    <StreamsPage clusterId={id} initialFilter={String(filter)} mayDismiss={hasRole(user.role, 'operator')} />
  );
}

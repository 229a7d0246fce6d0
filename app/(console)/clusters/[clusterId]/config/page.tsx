import { redirect } from 'next/navigation';
import { pageUser } from '@/lib/identity/auth/session';

export default async function ConfigPage({ params }: { params: Promise<{ clusterId: string }> }) {
  await pageUser('viewer', params);
  const { clusterId } = await params;
  redirect(`/clusters/${clusterId}/config/controller`);
}

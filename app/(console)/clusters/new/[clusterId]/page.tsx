import { redirect } from 'next/navigation';
import { pageUser } from '@/lib/identity/auth/session';
import { openDeployment } from '@/lib/operations/deploy/step-state';
import type { ClusterPageProps } from '../../../page-props';

export default async function DraftPage({ params }: ClusterPageProps): Promise<never> {
  await pageUser('operator');
  const { clusterId } = await params;
  const open = await openDeployment(clusterId);
  redirect(`/clusters/new/${clusterId}/${open ? `runs/${open.runId}` : 'download'}`);
}

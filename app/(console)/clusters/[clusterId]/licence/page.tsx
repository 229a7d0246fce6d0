import type { Metadata } from 'next';
import { LicencePage } from '@/components/operations/licence/licence-page';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { listLicences } from '@/lib/inventory/licences/licences';

export const metadata: Metadata = { title: 'Licence · 授权许可' };

export default async function ClusterLicencePage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { clusterId } = await params;
  const mayOperate = hasRole(user.role, 'operator');
  return (
    <LicencePage
      clusterId={clusterId}
      mayOperate={mayOperate}
      licences={mayOperate ? await listLicences(user.access) : []}
    />
  );
}

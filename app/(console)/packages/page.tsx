import type { Metadata } from 'next';
import { PackagesView } from '@/components/inventory/packages/packages-view';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { listPackages } from '@/lib/inventory/packages/packages';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';

export const metadata: Metadata = { title: 'Packages · 安装包' };

export default async function PackagesPage() {
  const user = await pageUser('viewer', 'any');
  const [packages, base, repository] = await Promise.all([
    listPackages(user.access),
    downloadBase(),
    imageRepository(),
  ]);
  return (
    <PackagesView
      packages={packages}
      base={base}
      mayOperate={hasRole(user.role, 'operator')}
      repository={repository}
    />
  );
}

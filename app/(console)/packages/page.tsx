import type { Metadata } from 'next';
import { PackagesView } from '@/components/package/packages-view';
import { pageUser } from '@/lib/auth/session';
import { listPackages } from '@/lib/packages/packages';
import { hasRole } from '@/lib/roles';
import { downloadBase, imageRepository } from '@/lib/settings/settings';
import { deletePackageAction, registerDownloadAction, registerImageAction } from './actions';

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
      register={registerDownloadAction}
      repository={repository}
      registerImage={registerImageAction}
      remove={deletePackageAction}
    />
  );
}

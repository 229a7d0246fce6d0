import type { Metadata } from 'next';
import { ConfigurationPanel } from '@/components/platform/settings/configuration-panel';
import { DownloadPanel } from '@/components/platform/settings/download-panel';
import { PageHeader } from '@/components/ui/panel';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { generalSettings } from '@/lib/platform/settings/settings';

export const metadata: Metadata = { title: 'General · 通用' };

export default async function GeneralPage() {
  const user = await pageUser('viewer');
  const mayManage = hasRole(user.role, 'administrator');
  const value = await generalSettings();
  const t = await getT();
  return (
    <>
      <PageHeader title={t({ en: 'General', zh: '通用' })} />
      <div className="flex flex-col gap-5">
        <DownloadPanel value={value} mayEdit={mayManage} />
        <ConfigurationPanel value={value} mayEdit={mayManage} />
      </div>
    </>
  );
}

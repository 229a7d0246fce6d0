import type { ReactNode } from 'react';
import { PageTabs } from '@/components/shell/page-tabs';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { navigation } from '@/lib/search/navigation';

export default async function SettingsLayout({ children }: { children: ReactNode }) {
  const { access } = await pageUser('viewer', 'any');
  return (
    <>
      <div className="mb-4">
        <PageTabs sections={navigation(access, await getT())} />
      </div>
      {children}
    </>
  );
}

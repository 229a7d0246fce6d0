import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { RuleTextsProvider } from '@/components/alerts/rule-texts';
import { PageTabs } from '@/components/shell/page-tabs';
import { HostNames } from '@/components/ui/host-names';
import { PageHeader } from '@/components/ui/panel';
import { ruleTexts } from '@/lib/alerts/checks/present';
import { getT } from '@/lib/core/i18n/locale';
import { byNodeAddress } from '@/lib/core/names/host-label';
import { pageUser } from '@/lib/identity/auth/session';
import { listHosts } from '@/lib/inventory/hosts/queries';
import { navigation } from '@/lib/search/navigation';

export const metadata: Metadata = { title: 'Alerts · 告警' };

export default async function AlertsLayout({ children }: { children: ReactNode }) {
  const { access } = await pageUser('viewer', 'any');
  const t = await getT();
  return (
    <>
      <PageHeader title={t({ en: 'Alerts', zh: '告警' })} />
      <div className="flex flex-col gap-4">
        <PageTabs sections={navigation(access, t)} />
        <RuleTextsProvider value={ruleTexts}>
          <HostNames hosts={byNodeAddress(await listHosts(access))}>{children}</HostNames>
        </RuleTextsProvider>
      </div>
    </>
  );
}

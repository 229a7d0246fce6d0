import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { LinkTabs } from '@/components/ui/link-tabs';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';

export const metadata: Metadata = { title: 'Alerts · 告警' };

export default async function AlertsLayout({ children }: { children: ReactNode }) {
  const { access } = await pageUser('viewer', 'any');
  const t = await getT();
  const tabs = [
    { href: '/alerts', label: t({ en: 'Open', zh: '当前告警' }) },
    { href: '/alerts/history', label: t({ en: 'History', zh: '历史' }) },
    { href: '/alerts/silences', label: t({ en: 'Silences', zh: '静默' }) },
    { href: '/alerts/rules', label: t({ en: 'Rules', zh: '规则' }) },
    ...(access.deck ? [{ href: '/alerts/channels', label: t({ en: 'Channels', zh: '通知渠道' }) }] : []),
  ];
  return (
    <>
      <PageHeader
        title={t({ en: 'Alerts', zh: '告警' })}
        lead={t({
          en: 'Problems in your clusters and in Deck itself, detected by rules that you can adjust.',
          zh: '按可调整的规则，列出集群和 Deck 自身需要关注的问题。',
        })}
      />
      <div className="flex flex-col gap-4">
        <LinkTabs label={t({ en: 'Alerts', zh: '告警' })} tabs={tabs} />
        {children}
      </div>
    </>
  );
}

import { LinkTabs } from '@/components/ui/link-tabs';
import { getT } from '@/lib/core/i18n/locale';
import type { ClusterLayoutProps } from '../../../page-props';

export default async function BackupsLayout({ children, params }: ClusterLayoutProps) {
  const [{ clusterId }, t] = await Promise.all([params, getT()]);
  const base = `/clusters/${clusterId}/backups`;
  const tab = (path: string, label: string) => ({ href: `${base}/${path}`, under: `${base}/${path}`, label });
  const tabs = [
    tab('tables', t({ en: 'Protection', zh: '保护状态' })),
    tab('points', t({ en: 'Restore points', zh: '恢复点' })),
    tab('drills', t({ en: 'Drills', zh: '恢复演练' })),
    tab('offsite', t({ en: 'Off-site', zh: '异地副本' })),
    { href: base, label: t({ en: 'Metadata', zh: '元数据' }) },
  ];
  return (
    <div className="flex flex-col gap-4">
      <LinkTabs label={t({ en: 'Backup pages', zh: '备份页面' })} tabs={tabs} />
      {children}
    </div>
  );
}

import { LinkTabs } from '@/components/ui/link-tabs';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterLayoutProps } from '../../../page-props';

export default async function UpgradeLayout({ children, params }: ClusterLayoutProps) {
  await pageUser('viewer', params);
  const [{ clusterId }, t] = await Promise.all([params, getT()]);
  const base = `/clusters/${clusterId}/upgrade`;
  const tabs = [
    { href: base, label: t({ en: 'Versions', zh: '版本' }) },
    { href: `${base}/compatibility`, label: t({ en: 'Compatibility', zh: '兼容性' }) },
  ];
  return (
    <div className="flex flex-col gap-4">
      <LinkTabs label={t({ en: 'Server software', zh: '服务端程序' })} tabs={tabs} />
      {children}
    </div>
  );
}

import type { Metadata } from 'next';
import { MetricsPanel } from '@/components/platform/settings/metrics-panel';
import { StatusPanel } from '@/components/platform/settings/status-panel';
import { PageHeader } from '@/components/ui/panel';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { hasMetricsToken } from '@/lib/platform/settings/metrics-token';
import { loadStatusSettings } from '@/lib/platform/settings/status';

export const metadata: Metadata = { title: 'Monitoring · 监控' };

export default async function MonitoringPage() {
  const user = await pageUser('viewer');
  const mayManage = hasRole(user.role, 'administrator');
  const t = await getT();
  return (
    <>
      <PageHeader title={t({ en: 'Monitoring', zh: '监控' })} />
      <div className="flex flex-col gap-5">
        <StatusPanel value={await loadStatusSettings()} mayEdit={mayManage} />
        {mayManage ? <MetricsPanel enabled={await hasMetricsToken()} /> : null}
      </div>
    </>
  );
}

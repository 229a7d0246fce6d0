import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { EditHost } from '@/components/inventory/hosts/edit-host';
import { FactsPanel } from '@/components/inventory/hosts/facts-panel';
import { HostChecks } from '@/components/inventory/hosts/host-checks';
import { HostState } from '@/components/inventory/hosts/host-state';
import { MaintenancePanel } from '@/components/inventory/hosts/maintenance-panel';
import { ErrorNotice } from '@/components/ui/error-notice';
import { PageHeader } from '@/components/ui/panel';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { pageUser } from '@/lib/identity/auth/session';
import { credentialChoices } from '@/lib/inventory/hosts/allowed-addresses';
import { hostNames } from '@/lib/inventory/hosts/queries';
import { hostNow } from '@/lib/monitoring/status/hosts';
import { hostMaintenance } from '@/lib/operations/maintenance/host-state';
import { RejectedHostLogins } from '../logins';

export const metadata: Metadata = { title: 'Host · 主机' };

export default async function HostPage({ params }: { params: Promise<{ hostId: string }> }) {
  const user = await pageUser('viewer', 'any');
  const { hostId } = await params;
  const host = withRemedies(await hostNow(hostId, user.access));
  const mayOperate = hasRole(user.role, 'operator');
  if (!host) notFound();
  const credentials = mayOperate
    ? await credentialChoices({ userId: user.id, role: user.role }, host.credentialId)
    : [];
  const t = await getT();
  const jumps = hasRole(user.role, 'administrator')
    ? (await hostNames()).filter(({ id }) => id !== host.id)
    : undefined;
  return (
    <>
      <PageHeader
        title={
          <span className="flex items-center gap-3">
            {host.name} <HostState host={host} />
          </span>
        }
        lead={[
          `${host.username}@${host.address}:${host.port}`,
          host.via && t({ en: `through ${host.via}`, zh: `经跳板机 ${host.via}` }),
          host.nodePorts === 'ssh-address' &&
            t({
              en: 'Deck uses this host’s SSH address to connect to its DolphinDB nodes',
              zh: 'Deck 使用该主机的 SSH 地址连接其上的节点',
            }),
          host.nodePorts === 'ssh' && t({ en: 'node ports through SSH', zh: '节点端口经 SSH 转发' }),
          host.allowPlain && t({ en: 'unencrypted secrets allowed', zh: '允许明文传输机密信息' }),
          !host.facts && host.hostKey,
        ]
          .filter(Boolean)
          .join(' · ')}
        actions={mayOperate ? <EditHost host={host} credentials={credentials} jumps={jumps} /> : undefined}
      />
      <div className="flex flex-col gap-4">
        <RejectedHostLogins user={user} hostId={host.id} />
        <ErrorNotice error={host.lastError} />
        <MaintenancePanel hostId={host.id} state={await hostMaintenance(host.id, user.access)} />
        <HostChecks host={host} mayOperate={mayOperate} />
        {host.facts ? <FactsPanel facts={host.facts} at={host.factsAt} hostKey={host.hostKey} /> : null}
      </div>
    </>
  );
}

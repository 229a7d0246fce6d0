import type { Metadata } from 'next';
import { QueriesProvider } from '@/components/form/queries-provider';
import { HostsView } from '@/components/inventory/hosts/hosts-view';
import { hasRole } from '@/lib/core/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { credentialChoices } from '@/lib/inventory/hosts/allowed-addresses';
import { hostsNow } from '@/lib/monitoring/status/hosts';
import { hostActions } from './host-actions';

export const metadata: Metadata = { title: 'Hosts · 主机' };

export default async function HostsPage() {
  const user = await pageUser('viewer', 'any');
  const [hosts, credentials] = await Promise.all([
    hostsNow(user.access),
    user.access.deck ? credentialChoices({ userId: user.id, role: user.role }) : [],
  ]);
  return (
    <QueriesProvider>
      <HostsView
        initial={JSON.stringify(hosts)}
        credentials={credentials}
        mayOperate={hasRole(user.role, 'operator')}
        mayRoute={hasRole(user.role, 'administrator')}
        actions={hostActions}
      />
    </QueriesProvider>
  );
}

import type { Metadata } from 'next';
import { HostsView } from '@/components/inventory/hosts/hosts-view';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { hostsNow } from '@/lib/monitoring/status/hosts';
import { loginsFor, RejectedHostLogins } from './logins';

export const metadata: Metadata = { title: 'Hosts · 主机' };

export default async function HostsPage() {
  const user = await pageUser('viewer', 'any');
  const [hosts, logins] = await Promise.all([hostsNow(user.access), loginsFor(user)]);
  return (
    <HostsView
      initial={JSON.stringify(hosts)}
      logins={logins}
      mayOperate={hasRole(user.role, 'operator')}
      mayRoute={hasRole(user.role, 'administrator')}
    >
      <RejectedHostLogins user={user} />
    </HostsView>
  );
}

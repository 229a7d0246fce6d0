import type { ReactNode } from 'react';
import { RejectedLogins } from '@/components/cluster/connections/rejected-logins';
import type { Logins } from '@/components/inventory/hosts/credentials-panel';
import { visibleLogins } from '@/lib/cluster/records/connection-problems';
import { rejectedText } from '@/lib/cluster/records/rejected-logins';
import type { SessionUser } from '@/lib/identity/auth/session';
import { listCredentials } from '@/lib/inventory/hosts/credentials';
import { triedChoices } from '@/lib/inventory/hosts/tried-logins';

/** Returns the credentials. Users who are limited to some clusters get none. */
export async function loginsFor({ id, role, access }: SessionUser): Promise<Logins | undefined> {
  if (!access.deck) return undefined;
  const [rows, choices] = await Promise.all([listCredentials(), triedChoices({ userId: id, role })]);
  return { rows, choices, role };
}

/** The SSH and sudo logins that were rejected, by all hosts or by one. */
export async function RejectedHostLogins(props: { user: SessionUser; hostId?: string }): Promise<ReactNode> {
  const { user, hostId } = props;
  const logins = (await visibleLogins(user.access))
    .filter(({ kind, targetId }) => kind !== 'dolphindb' && (!hostId || targetId === hostId))
    .map((login) => ({ login, title: rejectedText(login) }));
  if (logins.length === 0) return null;
  return <RejectedLogins logins={logins} userRole={user.role} />;
}

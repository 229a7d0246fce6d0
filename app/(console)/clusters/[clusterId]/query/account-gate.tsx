import type { ReactNode } from 'react';
import { LoggedInAs, QueryLogin } from '@/components/workspace/own-accounts/query-account';
import { pageUser } from '@/lib/identity/auth/session';
import { loginState } from '@/lib/workspace/query/own-account';

/** Shows its children once the user may run scripts. Until then, it asks for their own DolphinDB account. */
export async function AccountGate({ clusterId, children }: { clusterId: string; children: ReactNode }) {
  const { ownAccounts, user } = await loginState(clusterId, await pageUser('operator', { clusterId }));
  if (!ownAccounts) return children;
  if (!user) return <QueryLogin clusterId={clusterId} />;
  return (
    <>
      <LoggedInAs clusterId={clusterId} user={user} />
      {children}
    </>
  );
}

import type { ReactNode } from 'react';
import { NewHostProvider } from '@/components/inventory/hosts/new-host';
import { can } from '@/lib/core/access/access';
import { currentUser } from '@/lib/identity/auth/session';

export default async function ClustersLayout({ children }: { children: ReactNode }) {
  const user = await currentUser();
  return <NewHostProvider mayAdd={Boolean(user && can(user.access, 'operator'))}>{children}</NewHostProvider>;
}

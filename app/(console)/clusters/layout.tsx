import type { ReactNode } from 'react';
import { NewHostProvider } from '@/components/inventory/hosts/new-host';
import { can } from '@/lib/core/access';
import { currentUser } from '@/lib/identity/auth/session';
import { newHostActions } from '../hosts/host-actions';

export default async function ClustersLayout({ children }: { children: ReactNode }) {
  const user = await currentUser();
  return (
    <NewHostProvider actions={user && can(user.access, 'operator') ? newHostActions : undefined}>
      {children}
    </NewHostProvider>
  );
}

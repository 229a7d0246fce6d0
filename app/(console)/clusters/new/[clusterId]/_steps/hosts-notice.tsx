import type { ReactNode } from 'react';
import { UnreadyDraftHosts } from '@/components/operations/deploy/draft-hosts';
import { pageUser } from '@/lib/identity/auth/session';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { inventoryFor } from '@/lib/inventory/hosts/tried-logins';

const consequence = {
  en: 'Deck proposes memory limits and threads once it has measured every host.',
  zh: '获取所有主机的硬件信息后，Deck 才会给出内存上限和线程数。',
};

/** Names the hosts of a draft that Deck cannot sign in to or has not measured, on every step. */
export async function HostsNotice({
  draftId,
  hosts,
}: {
  draftId: string;
  hosts: HostRow[];
}): Promise<ReactNode> {
  const { credentials } = await inventoryFor(await pageUser('operator'));
  return (
    <UnreadyDraftHosts hosts={hosts} credentials={credentials} draftId={draftId} consequence={consequence} />
  );
}

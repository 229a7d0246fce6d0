import type { Metadata } from 'next';
import { TakeOver } from '@/components/operations/take-over/take-over';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { inventoryFor } from '@/lib/inventory/hosts/tried-logins';

export const metadata: Metadata = { title: 'Take over a cluster · 接管集群' };

export default async function TakeOverPage() {
  const user = await pageUser('operator');
  const [t, forHosts] = await Promise.all([getT(), inventoryFor(user)]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Take over a running cluster', zh: '接管运行中的集群' })}
        lead={t({
          en: 'Choose the hosts of a running cluster or standalone server. Nothing changes until you confirm.',
          zh: '请选择运行中的集群或单节点所在的主机。在您确认之前，Deck 不做任何改动。',
        })}
      />
      <TakeOver {...forHosts} />
    </>
  );
}

import type { Metadata } from 'next';
import { NewHostProvider } from '@/components/inventory/hosts/new-host';
import { TargetsPanel } from '@/components/table-backups/offsite/targets-panel';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterChoices } from '@/lib/identity/sign-in/queries';
import { listHosts } from '@/lib/inventory/hosts/queries';
import { listTargets } from '@/lib/table-backups/offsite-storage/targets';

export const metadata: Metadata = { title: 'Off-site targets · 异地存储目标' };

export default async function OffsiteTargetsPage() {
  const { access } = await pageUser('administrator');
  const [t, rows, hosts] = await Promise.all([getT(), listTargets(), listHosts(access)]);
  return (
    <NewHostProvider mayAdd>
      <PageHeader title={t({ en: 'Off-site targets', zh: '异地存储目标' })} />
      <TargetsPanel
        rows={rows}
        hosts={hosts.map(({ id, name, address }) => ({
          id,
          name: name === address ? name : `${name} (${address})`,
        }))}
        clusters={await clusterChoices()}
      />
    </NewHostProvider>
  );
}

import { OwnAccountsPanel } from '@/components/workspace/own-accounts/own-accounts-panel';
import { ownAccountsOf } from '@/lib/cluster/records/query-access';
import { pageUser } from '@/lib/identity/auth/session';

/** The setting that decides which account runs users' scripts. */
export async function OwnAccountsSetting({
  clusterId,
  atOnce = false,
  folded = false,
}: {
  clusterId: string;
  atOnce?: boolean;
  folded?: boolean;
}) {
  const user = await pageUser('operator', { clusterId });
  const { on, operators } = await ownAccountsOf(clusterId);
  const saved = on ? 'own' : operators ? 'operators' : 'shared';
  return (
    <OwnAccountsPanel
      clusterId={clusterId}
      saved={saved}
      mayLoosen={user.role === 'administrator'}
      atOnce={atOnce}
      folded={folded}
    />
  );
}

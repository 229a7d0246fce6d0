import type { Metadata } from 'next';
import { UsersPanel } from '@/components/platform/settings/users-panel';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { grantableClusters, listUsers } from '@/lib/identity/auth/update-user';
import { heldNow } from '@/lib/platform/settings/restore-hold';

export const metadata: Metadata = { title: 'Users and roles · 用户与角色' };

export default async function UsersPage() {
  const user = await pageUser('administrator');
  const [t, rows, isHeld] = await Promise.all([getT(), listUsers(), heldNow()]);
  return (
    <>
      <PageHeader title={t({ en: 'Users and roles', zh: '用户与角色' })} />
      <UsersPanel
        rows={rows}
        heldIds={rows.map(({ id }) => id).filter((id) => isHeld('user', id))}
        clusters={await grantableClusters()}
        ownId={user.id}
      />
    </>
  );
}

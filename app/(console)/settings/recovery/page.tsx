import type { Metadata } from 'next';
import { HeldPanel } from '@/components/platform/settings/held-panel';
import { RestoreReport } from '@/components/platform/settings/restore-report';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { heldItems } from '@/lib/deck-recovery/restore/held-items';
import { pageUser } from '@/lib/identity/auth/session';
import { restoreHold } from '@/lib/platform/settings/restore-hold';

export const metadata: Metadata = { title: 'Review after restore · 恢复后确认' };

export default async function RecoveryPage() {
  await pageUser('administrator');
  const [t, hold] = await Promise.all([getT(), restoreHold()]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Review after restore', zh: '恢复后确认' })}
        lead={t({
          en: 'A backup of Deck can hold users, tokens, requests and schedules that were removed or cancelled later. Confirm what should work again.',
          zh: 'Deck 的备份中可能含有后来已移除或取消的用户、令牌、申请和计划。请确认哪些应当重新生效。',
        })}
      />
      {hold ? (
        <div className="flex flex-col gap-4">
          <HeldPanel restoredAt={hold.restoredAt} items={await heldItems(hold)} />
          <RestoreReport hold={hold} />
        </div>
      ) : (
        <Panel>
          <EmptyState title={t({ en: 'Deck has not been restored', zh: 'Deck 未曾从备份恢复' })}>
            {t({
              en: 'After “deck restore”, this page lists what waits for your confirmation.',
              zh: '执行“deck restore”之后，此页会列出等待您确认的内容。',
            })}
          </EmptyState>
        </Panel>
      )}
    </>
  );
}

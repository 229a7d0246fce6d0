import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { ApprovalNotice } from '@/components/change-control/approval-notice';
import { ConnectionBanner } from '@/components/cluster/connections/connection-banner';
import { DiskNotice } from '@/components/monitoring/status/disk-notice';
import { LiveProvider } from '@/components/monitoring/status/live-provider';
import { DeckNotices } from '@/components/shell/deck-notices';
import { KeyNotice } from '@/components/shell/key-notice';
import { RestoreNotice } from '@/components/shell/restore-notice';
import { Sidebar } from '@/components/shell/sidebar';
import { TabOwner } from '@/components/shell/tab-owner';
import { TokenNotice } from '@/components/shell/token-notice';
import { UserMenu } from '@/components/shell/user-menu';
import { visibleProblems } from '@/lib/cluster/records/connection-problems';
import { roleNames } from '@/lib/core/access/roles';
import { diskFull } from '@/lib/core/errors/errors';
import { getT } from '@/lib/core/i18n/locale';
import { heldItems } from '@/lib/deck-recovery/restore/held-items';
import { needsFirstUser } from '@/lib/identity/auth/create-user';
import { currentUser, signInPath } from '@/lib/identity/auth/session';
import { unseenExpiries } from '@/lib/identity/tokens/tokens';
import { ownState } from '@/lib/monitoring/status/own-state';
import { liveNow } from '@/lib/monitoring/status/status';
import { shownHold } from '@/lib/platform/settings/restore-hold';
import { keyState } from '@/lib/platform/settings/saved-key';

export default async function ConsoleLayout({ children }: { children: ReactNode }) {
  const user = await currentUser();
  if (!user) redirect((await needsFirstUser()) ? '/setup' : await signInPath());
  const t = await getT();
  const { glances: summaries, alerts } = liveNow(undefined, user.access);
  const held = await heldItems(await shownHold());
  const asksForKey = user.access.deck === 'administrator' && (await keyState())?.isOverdue;
  const role = user.access.deck ? roleNames[user.role] : { en: 'Roles per cluster', zh: '按集群授权' };
  return (
    <TabOwner key={user.id} userId={user.id}>
      <LiveProvider first={{ summaries, alerts }}>
        <div className="grid min-h-screen grid-cols-1 max-md:grid-rows-[auto_1fr] md:grid-cols-[4rem_minmax(0,1fr)] lg:grid-cols-[13rem_minmax(0,1fr)] print:block">
          <a
            href="#main"
            className="sr-only focus:not-sr-only focus:fixed focus:top-2 focus:left-2 focus:z-50 focus:bg-panel focus:p-2"
          >
            {t({ en: 'Skip to content', zh: '跳到正文' })}
          </a>
          <Sidebar access={user.access}>
            <UserMenu name={user.name} role={role} />
          </Sidebar>
          <main id="main" className="min-w-0 p-3 md:p-5">
            <DiskNotice diskFull={diskFull} />
            <ConnectionBanner initial={await visibleProblems(user.access)} />
            <DeckNotices role={user.role} state={ownState()} />
            {asksForKey ? <KeyNotice /> : null}
            <TokenNotice names={await unseenExpiries(user.id, user.access)} />
            <ApprovalNotice user={user} />
            {held.length > 0 ? (
              <RestoreNotice count={held.length} mayConfirm={user.access.deck === 'administrator'} />
            ) : null}
            {children}
          </main>
        </div>
      </LiveProvider>
    </TabOwner>
  );
}

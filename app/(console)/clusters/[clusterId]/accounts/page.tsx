import type { Metadata } from 'next';
import { AccountPanel } from '@/components/operations/deploy/account-panel';
import { ChangePasswordButton } from '@/components/operations/deploy/new-password';
import { Panel } from '@/components/ui/panel';
import { AccountsView } from '@/components/workspace/accounts/accounts-view';
import { passwordRules } from '@/lib/cluster/records/password';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../cluster';
import { FeatureGate, isEnabled } from '../feature-gate';
import { OwnAccountsSetting } from '../query/own-accounts-setting';

export const metadata: Metadata = { title: 'Accounts · 账户' };

export default async function AccountsPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('operator', params);
  const cluster = await clusterOr404((await params).clusterId);
  const { id } = cluster;
  const mayChange = hasRole(user.role, 'administrator') && (await isEnabled(id, 'changeAccounts'));
  const t = await getT();
  const changePassword = (
    <ChangePasswordButton clusterId={id} user={cluster.consoleUser} rules={passwordRules(cluster.spec)} />
  );
  return (
    <>
      <FeatureGate clusterId={id} feature="accounts">
        <FeatureGate clusterId={id} feature="changeAccounts" />
        <AccountsView clusterId={id} deckAccount={cluster.consoleUser} mayChange={mayChange} />
      </FeatureGate>
      <OwnAccountsSetting clusterId={id} folded />
      {can(user.access, 'operator') ? (
        <AccountPanel
          cluster={cluster}
          mayConfirm={can(user.access, 'administrator')}
          actions={changePassword}
          note={t({
            en: ' If you have lost its password, click “Change password…”: you do not need the old one.',
            zh: '若忘记了该账户的密码，可点击“修改密码…”重设，无需旧密码。',
          })}
        />
      ) : (
        <Panel title={t({ en: 'Account that Deck uses', zh: 'Deck 使用的账户' })} actions={changePassword}>
          <p className="px-4 py-3">{cluster.consoleUser}</p>
        </Panel>
      )}
    </>
  );
}

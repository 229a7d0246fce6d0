import type { Metadata } from 'next';
import { PolicyForm } from '@/components/identity/sign-in/policy-form';
import { ProviderPanel } from '@/components/identity/sign-in/provider-panel';
import { SignInUsers } from '@/components/identity/sign-in/sign-in-users';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { providerView } from '@/lib/identity/sign-in/providers';
import { listSignInUsers } from '@/lib/identity/sign-in/queries';
import { twoFactorPolicy } from '@/lib/identity/sign-in/two-factor/policy';

export const metadata: Metadata = { title: 'Sign-in · 登录方式' };

export default async function SignInSettingsPage() {
  const user = await pageUser('administrator');
  const [t, ldap, oidc, policy, users] = await Promise.all([
    getT(),
    providerView('ldap'),
    providerView('oidc'),
    twoFactorPolicy(),
    listSignInUsers(),
  ]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Sign-in', zh: '登录方式' })}
        lead={t({
          en: 'Local users can always sign in, even when your directory is down.',
          zh: '即使目录服务不可用，本地用户也始终可以登录。',
        })}
      />
      <div className="flex flex-col gap-5">
        <div className="grid gap-5 md:grid-cols-2">
          <ProviderPanel id="ldap" view={ldap} address={ldap?.config.urls} />
          <ProviderPanel id="oidc" view={oidc} address={oidc?.config.issuer} />
        </div>
        <PolicyForm value={policy} />
        <SignInUsers rows={users} ownId={user.id} />
      </div>
    </>
  );
}

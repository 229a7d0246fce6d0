import type { Metadata } from 'next';
import { BackLink } from '@/components/identity/sign-in/back-link';
import { LdapForm } from '@/components/identity/sign-in/ldap-form';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { savedProvider } from '@/lib/identity/sign-in/configure';
import { providerView } from '@/lib/identity/sign-in/providers';
import { clusterChoices } from '@/lib/identity/sign-in/queries';
import { methodNames } from '@/lib/identity/sign-in/words';

export const metadata: Metadata = { title: 'LDAP · 目录登录' };

export default async function LdapPage() {
  await pageUser('administrator');
  const [t, view, clusters] = await Promise.all([getT(), providerView('ldap'), clusterChoices()]);
  return (
    <>
      <BackLink href="/settings/sign-in">{t({ en: 'Sign-in', zh: '登录方式' })}</BackLink>
      <PageHeader title={t(methodNames.ldap)} />
      <LdapForm view={view} saved={await savedProvider(view)} clusters={clusters} />
    </>
  );
}

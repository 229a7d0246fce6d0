import type { Metadata } from 'next';
import { BackLink } from '@/components/sign-in/back-link';
import { OidcForm } from '@/components/sign-in/oidc-form';
import { PageHeader } from '@/components/ui/panel';
import { pageUser } from '@/lib/auth/session';
import { getT } from '@/lib/i18n/locale';
import { redirectUri } from '@/lib/sign-in/oidc/client';
import { providerView } from '@/lib/sign-in/providers';
import { clusterChoices } from '@/lib/sign-in/queries';
import { methodNames } from '@/lib/sign-in/words';
import { saveOidcAction, testOidcAction } from '../actions';

export const metadata: Metadata = { title: 'OpenID Connect · 单点登录' };

export default async function OidcPage() {
  await pageUser('administrator');
  const [t, view, clusters] = await Promise.all([getT(), providerView('oidc'), clusterChoices()]);
  return (
    <>
      <BackLink href="/settings/sign-in">{t({ en: 'Sign-in', zh: '登录方式' })}</BackLink>
      <PageHeader title={t(methodNames.oidc)} />
      <OidcForm
        redirectUri={redirectUri()}
        view={view}
        clusters={clusters}
        save={saveOidcAction}
        test={testOidcAction}
      />
    </>
  );
}

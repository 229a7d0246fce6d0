import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { AuthForm } from '@/components/shell/auth-form';
import { buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { env } from '@/lib/core/env';
import { getT } from '@/lib/core/i18n/locale';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { needsFirstUser } from '@/lib/identity/auth/create-user';
import { returnUrl } from '@/lib/identity/auth/return-url';
import { currentUser } from '@/lib/identity/auth/session';
import { oidcFailure } from '@/lib/identity/sign-in/oidc/flow';
import { providerView } from '@/lib/identity/sign-in/providers';

export const metadata: Metadata = { title: 'Sign in · 登录' };

const directoryHint = {
  en: 'Use your company account or a local Deck account.',
  zh: '请使用企业账户或 Deck 本地账户登录。',
};

export default async function SignInPage(props: {
  searchParams: Promise<{ back?: unknown; failed?: unknown }>;
}) {
  if (await needsFirstUser()) redirect('/setup');
  const query = await props.searchParams;
  const back = returnUrl(query.back);
  if (await currentUser()) redirect(back);
  const [t, ldap, oidc] = await Promise.all([getT(), providerView('ldap'), providerView('oidc')]);
  const label = oidc?.config.label;
  // The provider returns to DECK_URL, so the sign-in's cookie must be set there.
  const start = new URL(`/sign-in/oidc?back=${encodeURIComponent(back)}`, env().DECK_URL);
  return (
    <div className="flex flex-col gap-4">
      <AuthForm back={back} lead={ldap?.enabled ? directoryHint : undefined} />
      {oidc?.enabled ? (
        <div className="flex flex-col gap-4 border-line border-t pt-4">
          <ErrorNotice error={query.failed ? withRemedies(await oidcFailure.read()) : undefined} />
          <a href={start.href} className={buttonClass()}>
            <span className="truncate">
              {label
                ? t({ en: `Sign in with ${label}`, zh: `使用 ${label} 登录` })
                : t({ en: 'Use single sign-on', zh: '使用单点登录' })}
            </span>
          </a>
        </div>
      ) : null}
    </div>
  );
}

import type { ReactNode } from 'react';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { can } from '@/lib/core/access';
import { getT } from '@/lib/core/i18n/locale';
import type { SessionUser } from '@/lib/identity/auth/session';
import { ownSignIn } from '@/lib/identity/sign-in/queries';

/** The sign-in links of the Settings page. `children` is the password form, which only local users get. */
export async function SignInSection({ user, children }: { user: SessionUser; children: ReactNode }) {
  const [t, { source, hasTwoFactor }] = await Promise.all([getT(), ownSignIn(user.id)]);
  return (
    <div className="flex flex-col gap-5">
      <Panel title={t({ en: 'Sign-in', zh: '登录' })}>
        <ul className="flex flex-col gap-2 p-4">
          <li>
            <Link href="/settings/two-factor" className="underline">
              {hasTwoFactor
                ? t({ en: 'Manage your two-factor sign-in', zh: '管理我的双重认证' })
                : t({ en: 'Set up two-factor sign-in for yourself', zh: '为自己设置双重认证' })}
            </Link>
          </li>
          {can(user.access, 'administrator') ? (
            <li>
              <Link href="/settings/sign-in" className="underline">
                {t({
                  en: 'Configure LDAP, OpenID Connect and two-factor rules',
                  zh: '配置 LDAP、OpenID Connect 和双重认证要求',
                })}
              </Link>
            </li>
          ) : null}
          {source === 'local' ? null : (
            <li className="text-muted">
              {t({
                en: 'You sign in with your company account, so you cannot change your password here.',
                zh: '您使用企业账户登录，无法在此修改密码。',
              })}
            </li>
          )}
        </ul>
      </Panel>
      {source === 'local' ? children : null}
    </div>
  );
}

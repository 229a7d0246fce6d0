import type { Metadata } from 'next';
import { TwoFactorPanel } from '@/components/identity/sign-in/two-factor-panel';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { ownSignIn } from '@/lib/identity/sign-in/queries';

export const metadata: Metadata = { title: 'Two-factor sign-in · 双重认证' };

export default async function TwoFactorPage() {
  const user = await pageUser('viewer', 'any');
  const t = await getT();
  return (
    <>
      <PageHeader
        title={t({ en: 'Two-factor sign-in', zh: '双重认证' })}
        lead={t({
          en: 'When this is on, signing in also needs a code from an authenticator app on your phone. The app needs no internet connection.',
          zh: '启用后，登录时还需输入手机上身份验证器显示的验证码。身份验证器无需联网。',
        })}
      />
      <TwoFactorPanel state={await ownSignIn(user.id)} />
    </>
  );
}

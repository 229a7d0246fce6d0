import type { Metadata } from 'next';
import { OwnPasswordPanel } from '@/components/platform/settings/own-password-panel';
import { Notice } from '@/components/ui/notice';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { ownSignIn } from '@/lib/identity/sign-in/queries';

export const metadata: Metadata = { title: 'My account · 我的账户' };

export default async function AccountPage() {
  const user = await pageUser('viewer', 'any');
  const { source } = await ownSignIn(user.id);
  const t = await getT();
  return (
    <>
      <PageHeader title={t({ en: 'My account', zh: '我的账户' })} />
      {source === 'local' ? (
        <OwnPasswordPanel />
      ) : (
        <Notice>
          {t({
            en: 'You sign in with your company account, so you cannot change your password here.',
            zh: '您使用企业账户登录，无法在此修改密码。',
          })}
        </Notice>
      )}
    </>
  );
}

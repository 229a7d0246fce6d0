import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { AuthForm } from '@/components/shell/auth-form';
import { ErrorNotice } from '@/components/ui/error-notice';
import { publicError } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { needsFirstUser } from '@/lib/identity/auth/create-user';
import { requireSafeName } from '@/lib/identity/auth/setup-name';
import { needsSetupToken } from '@/lib/identity/auth/setup-token';

export const metadata: Metadata = { title: 'First administrator · 首个管理员' };

export default async function SetupPage() {
  if (!(await needsFirstUser())) redirect('/sign-in');
  const askToken = needsSetupToken();
  const refused = askToken ? undefined : await requireSafeName().then(() => undefined, publicError);
  if (refused) return <ErrorNotice error={withRemedies(refused)} />;
  return (
    <AuthForm
      isSetup
      lead={{
        en: 'Deck has no users yet. After you create this administrator account, you can use it to add other users.',
        zh: 'Deck 中还没有用户。创建此管理员账户后，即可用它添加其他用户。',
      }}
      askToken={askToken}
    />
  );
}

import type { Metadata } from 'next';
import { TokensPanel } from '@/components/identity/tokens/tokens-panel';
import { PageHeader } from '@/components/ui/panel';
import { highestRole } from '@/lib/core/access/access';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { tokenSettings } from '@/lib/identity/tokens/tokens';

export const metadata: Metadata = { title: 'API tokens · API 令牌' };

export default async function TokensPage() {
  const { id, access } = await pageUser('viewer', 'any');
  const [t, { rows, clusters }] = await Promise.all([getT(), tokenSettings(id, access)]);
  return (
    <>
      <PageHeader
        title={t({ en: 'API tokens', zh: 'API 令牌' })}
        lead={t({
          en: 'An API token lets a script or the deck command-line tool use Deck on your behalf. A token never has more permissions than you have.',
          zh: '脚本和 deck 命令可凭令牌以您的身份使用 Deck。令牌的权限不会超过您本人的权限。',
        })}
      />
      <TokensPanel rows={rows} clusters={clusters} highestRole={highestRole(access)} />
    </>
  );
}

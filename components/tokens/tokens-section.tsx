import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';

/** The link to the tokens page on the Settings page. */
export async function TokensSection() {
  const t = await getT();
  return (
    <Panel title={t({ en: 'API and command line', zh: 'API 与命令行' })}>
      <p className="p-4">
        <Link href="/settings/tokens" className="underline">
          {t({ en: 'API tokens', zh: 'API 令牌' })}
        </Link>
        <span className="ml-3 text-muted">
          {t({
            en: 'Scripts and the deck command-line tool use API tokens to access Deck.',
            zh: '脚本和 deck 命令行工具通过 API 令牌访问 Deck。',
          })}
        </span>
      </p>
    </Panel>
  );
}

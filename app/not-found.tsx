import { buttonClass } from '@/components/ui/button';
import { EmptyState } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';

// Uses a plain link because this page belongs to the root: `Link` would add its code twice to every page's first
// load.
export default async function NotFound() {
  const t = await getT();
  return (
    <main>
      <EmptyState
        title={<h1>{t({ en: 'Page not found.', zh: '页面不存在。' })}</h1>}
        action={
          <a className={buttonClass('primary')} href="/clusters">
            {t({ en: 'Go to clusters', zh: '前往集群列表' })}
          </a>
        }
      />
    </main>
  );
}

import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';

/** Links to the page of Deck's background jobs. `failing` counts those that keep failing. */
export async function HealthPanel({ failing }: { failing: number }) {
  const t = await getT();
  return (
    <Panel title={t({ en: 'Deck’s health', zh: 'Deck 运行状况' })}>
      <p className="flex flex-wrap items-center gap-3 p-4">
        <Link href="/settings/health" className="underline">
          {t({ en: 'Background jobs', zh: '后台作业' })}
        </Link>
        {failing > 0 ? (
          <Badge tone="failed">{t({ en: `${failing} failing`, zh: `${failing} 个持续失败` })}</Badge>
        ) : null}
        <span className="text-muted">
          {t({
            en: 'See when each of Deck’s own jobs last succeeded or failed.',
            zh: '查看 Deck 自身各项作业最近一次成功和失败的情况。',
          })}
        </span>
      </p>
    </Panel>
  );
}

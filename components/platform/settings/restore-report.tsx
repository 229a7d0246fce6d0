import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { getT } from '@/lib/core/i18n/locale';
import { comparisonWords } from '@/lib/deck-recovery/restore/words';
import type { RestoreHold } from '@/lib/platform/settings/restore-hold';

/** What the last restore carried over. */
export async function RestoreReport({ hold }: { hold: RestoreHold }) {
  const t = await getT();
  return (
    <Panel title={t({ en: 'Changes since the backup', zh: '备份之后的变更' })}>
      <div className="flex flex-col gap-3 px-4 py-3">
        <dl className="grid grid-cols-[max-content_1fr] gap-x-4">
          <dt className="text-muted">{t({ en: 'Backup taken', zh: '备份时间' })}</dt>
          <dd>
            <Time at={hold.backupAt} exact />
          </dd>
          <dt className="text-muted">{t({ en: 'Restored', zh: '恢复时间' })}</dt>
          <dd>
            <Time at={hold.restoredAt} exact />
          </dd>
        </dl>
        <Notice kind={hold.comparison === 'compared' ? 'info' : 'warning'}>
          {t(comparisonWords[hold.comparison])}
        </Notice>
        {hold.carried.length > 0 ? (
          <ul className="wrap-anywhere list-disc pl-5">
            {[...new Set(hold.carried.map((note) => t(note)))].map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        ) : null}
      </div>
    </Panel>
  );
}

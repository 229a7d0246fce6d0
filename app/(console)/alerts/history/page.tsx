import { HistoryFilterForm } from '@/components/alerts/history-filter';
import { IncidentTable } from '@/components/alerts/incident-table';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { alertedClusters, incidentHistory } from '@/lib/alerts/incidents/queries';
import { HistoryFilter } from '@/lib/alerts/incidents/view';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';

type Params = Record<string, string | string[] | undefined>;

function readFilter(params: Params): HistoryFilter {
  const given = Object.fromEntries(Object.entries(params).filter(([, value]) => value !== ''));
  return HistoryFilter.catch({}).parse(given);
}

export default async function AlertHistoryPage({ searchParams }: { searchParams: Promise<Params> }) {
  const { access } = await pageUser('viewer', 'any');
  const t = await getT();
  const filter = readFilter(await searchParams);
  const [{ rows, next }, clusters] = await Promise.all([
    incidentHistory(filter, access),
    alertedClusters(access),
  ]);
  const older = next ? `/alerts/history?${new URLSearchParams({ ...filter, after: next })}` : undefined;
  return (
    <Panel>
      <HistoryFilterForm filter={filter} clusters={clusters} />
      {rows.length > 0 ? (
        <IncidentTable
          label={t({ en: 'Past incidents', zh: '历史事件' })}
          incidents={rows}
          now={Date.now()}
        />
      ) : (
        <EmptyState title={t({ en: 'No incidents match.', zh: '没有符合条件的事件。' })} />
      )}
      {older ? (
        <p className="p-3">
          <Link className={buttonClass()} href={older}>
            {t({ en: 'Older incidents', zh: '更早的事件' })}
          </Link>
        </p>
      ) : null}
    </Panel>
  );
}

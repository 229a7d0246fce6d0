import { Panel } from '@/components/ui/panel';
import { listRequests } from '@/lib/change-control/queries';
import { openStates } from '@/lib/change-control/store';
import { getT } from '@/lib/core/i18n/locale';
import { RequestsTable } from './requests-table';

/** The runs that wait for approval or their start time, on these clusters or on all. Renders nothing if there are none. */
export async function OpenRequests({ clusterIds }: { clusterIds: string[] | undefined }) {
  const [t, requests] = await Promise.all([
    getT(),
    listRequests({ clusterIds, state: openStates, take: 200 }),
  ]);
  if (requests.length === 0) return null;
  return (
    <Panel className="mb-3" title={t({ en: 'Waiting to start', zh: '等待执行' })}>
      <RequestsTable requests={requests} withCluster={clusterIds?.length !== 1} />
    </Panel>
  );
}

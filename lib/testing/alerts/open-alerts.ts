import { openIncidents } from '@/lib/alerts/incidents/queries';
import type { AlertRow } from '@/lib/alerts/incidents/view';

/** Returns the open alerts that the Alerts page shows. */
export async function openAlerts(clusters?: Parameters<typeof openIncidents>[0]): Promise<AlertRow[]> {
  const { incidents } = await openIncidents(clusters);
  return incidents.flatMap(({ alerts }) => alerts).filter(({ clearedAt }) => !clearedAt);
}

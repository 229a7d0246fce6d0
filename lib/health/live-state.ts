import type { StatusSummary } from '@/lib/monitoring/status/types';

/** Changes when something happens that is likely to change a cluster's verdict. */
export const liveState = (live: StatusSummary | undefined): string =>
  JSON.stringify([live?.source, live?.counts, live?.leader, live?.openAlerts, live?.activeRun?.id]);

import type { ClusterFixture } from './rules';

type Input = (target: ClusterFixture) => object;

const operation: Input = ({ clusterId }) => ({ kind: 'start', input: { clusterId } });
const waiting: Input = ({ name }) => ({ requestId: `request-${name}` });
const enter: Input = () => ({ direction: 'enter' });
const watched: Input = ({ clusterId }) => ({ cluster: clusterId });

/** What a request or page needs besides `clusterId`, `runId` and `hostId` to find its cluster, or to show real data. */
export const inputs: Record<string, Input> = {
  acknowledgeAlert: ({ alertId }) => ({ alertId }),
  acknowledgeIncident: ({ alertId }) => ({ incidentId: alertId }),
  startOperation: operation,
  dryRunOperation: operation,
  reviewOperation: operation,
  reviewHostMaintenance: enter,
  changeHostMaintenance: enter,
  getRequest: waiting,
  getPackage: () => ({ packageId: 'shared' }),
  getDatabaseMonths: () => ({ database: 'dfs://trades', rest: { database: 'dfs://trades' } }),
  downloadMonitoringFile: () => ({ file: 'deck-rules.yml' }),
  // The names of both clusters contain it.
  search: () => ({ q: 'e' }),
  listRuns: () => ({ clusterId: undefined }),
  live: watched,
  liveNow: watched,
  'page /runs/requests/[requestId]': waiting,
  'page /clusters/[clusterId]/backups/drills/[drillId]': ({ name }) => ({ drillId: `drill-${name}` }),
  'page /clusters/[clusterId]/config/[form]/runs/[runId]': () => ({ form: 'nodes' }),
  'page /clusters/[clusterId]/config/revisions/compare': () => ({ from: '1', to: '1' }),
  'page /clusters/[clusterId]/console/[alias]': () => ({ alias: 'controller1' }),
  'page /clusters/[clusterId]/data/table': () => ({ database: 'dfs://db', name: 'trades' }),
  'page /clusters/[clusterId]/health/reports/[reportId]': ({ clusterId }) => ({
    reportId: `report-${clusterId}`,
  }),
  'page /manual/[page]': () => ({ page: 'security' }),
};

import type { Area } from '../rules';

const cluster = '/clusters/{clusterId}';
const get = (...paths: string[]) => paths.map((path) => `API GET ${path}`);
const post = (...paths: string[]) => paths.map((path) => `API POST ${path}`);

export default {
  rules: {
    'viewer on any': [
      ...['createTokenAction', 'revokeTokenAction', 'page /settings/tokens'],
      ...get(
        '/token',
        '/clusters',
        '/operations',
        '/runs',
        '/hosts',
        '/packages',
        '/licences',
        '/alerts',
        '/incidents',
        '/audit',
      ),
      ...get('/requests', '/offsite-copies', '/open-items'),
    ],
    'viewer on cluster': [
      ...get(`${cluster}/requests/{requestId}`),
      ...get(`${cluster}/backup-policies`, `${cluster}/restore-points`, `${cluster}/restore-drills`),
      ...get(`${cluster}/logs`, `${cluster}/logs/follow`, `${cluster}/outages`),
      ...get(`${cluster}/protection`, `${cluster}/replicas`, `${cluster}/state`),
      ...get(cluster, `${cluster}/status`, `${cluster}/nodes`, `${cluster}/backups`, `${cluster}/upgrades`),
      ...get(`${cluster}/config`, `${cluster}/config/drift`, `${cluster}/config/revisions`),
      ...get(`${cluster}/config/revisions/{number}`, '/runs/{runId}', '/runs/{runId}/log', '/hosts/{hostId}'),
    ],
    'operator on cluster': [
      ...post(`${cluster}/restore-points/{pointId}/pin`),
      ...post(...['approve', 'reject', 'withdraw'].map((verb) => `${cluster}/requests/{requestId}/${verb}`)),
      ...post(...['review', 'dry-run', 'start'].map((verb) => `${cluster}/operations/*/${verb}`)),
      ...post(
        '/runs/{runId}/resume',
        '/runs/{runId}/resume/review',
        '/runs/{runId}/pause',
        '/runs/{runId}/cancel',
        '/runs/{runId}/abandon',
        '/alerts/{alertId}/acknowledge',
        '/incidents/{incidentId}/acknowledge',
      ),
    ],
    'administrator on cluster': post('/runs/{runId}/skip-wait'),
  },
  changes: { locked: ['skipWaitAction', ...post('/runs/{runId}/skip-wait')] },
  inputs: {
    'API POST /alerts/{alertId}/acknowledge': ({ alertId }) => ({ alertId }),
    'API POST /incidents/{incidentId}/acknowledge': ({ alertId }) => ({ incidentId: alertId }),
  },
} satisfies Area;

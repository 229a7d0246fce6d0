import type { Area } from '../rules';

const risks = ['acceptRiskAction', 'withdrawRiskAction'];
const checks = ['checkHealthAction', 'API POST /clusters/{clusterId}/health/check'];

export default {
  rules: {
    'viewer on any': ['GET /api/verdicts'],
    'viewer on cluster': [
      'page /clusters/[clusterId]/health',
      'GET /api/clusters/[clusterId]/health',
      'API GET /clusters/{clusterId}/health',
    ],
    'operator on cluster': [...risks, ...checks],
  },
  changes: { 'deck-only': risks, reads: checks },
  inputs: {
    acceptRiskAction: () => ({
      key: 'no-channel',
      level: 'warning',
      subjects: [''],
      reason: 'test',
      endsAt: new Date(Date.now() + 60_000).toISOString(),
    }),
    withdrawRiskAction: () => ({ key: 'no-channel' }),
  },
} satisfies Area;

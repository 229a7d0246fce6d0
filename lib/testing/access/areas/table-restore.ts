import { db } from '@/lib/platform/db/client';
import type { Area } from '../rules';

const report = 'page /clusters/[clusterId]/backups/drills/[drillId]';

export default {
  rules: {
    'viewer on cluster': [
      'page /clusters/[clusterId]/backups/drills',
      report,
      'GET /api/clusters/[clusterId]/data/kept',
    ],
    'operator on cluster': ['GET /api/clusters/[clusterId]/restore-choices'],
  },
  arrange: ({ clusterId, name }) =>
    db().restoreDrill.create({
      data: {
        id: `drill-${name}`,
        clusterId,
        status: 'passed',
        databases: [`dfs://${name}`],
        report: {
          requestedBy: 'anna',
          clusterName: name,
          nodeAlias: 'datanode1',
          serverVersion: '3.00.2',
          results: [],
          point: {
            id: 'p',
            takenAt: new Date().toISOString(),
            clusterName: name,
            policyName: name,
            manifestSha256: '',
          },
        },
      },
    }),
  inputs: {
    [report]: ({ name }) => ({ drillId: `drill-${name}` }),
  },
} satisfies Area;

import { db } from '@/lib/platform/db/client';
import type { Area } from '../rules';

export default {
  rules: {
    'viewer on cluster': [
      'page /clusters/[clusterId]/data/replicas',
      'GET /api/clusters/[clusterId]/data/replicas',
    ],
    'operator on cluster': ['POST /api/clusters/[clusterId]/data/replicas'],
  },
  arrange: ({ clusterId, name }) =>
    db().replicaCheck.create({
      data: {
        clusterId,
        dueAt: new Date(),
        report: {
          chunks: 0,
          offline: [name],
          nodes: [],
          counts: {},
          recovering: 0,
          problems: [],
          watched: [],
        },
      },
    }),
} satisfies Area;

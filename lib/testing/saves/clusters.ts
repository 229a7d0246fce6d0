import { db } from '@/lib/platform/db/client';
import type { SaveCases } from '../saves';

export default {
  async setEnvironment({ clusterId }) {
    await db().cluster.update({ where: { id: clusterId }, data: { environment: null } });
    return {
      first: { clusterId, environment: 'production' },
      second: { clusterId, environment: null },
      readAt: `/clusters/${clusterId}/environment`,
    };
  },
} satisfies SaveCases;

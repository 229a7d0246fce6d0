'use server';

import { checkCompatibility } from '@/lib/cluster/compatibility/check';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineAction } from '@/lib/identity/auth/action';

export const checkCompatibilityAction = defineAction(
  'operator',
  OfCluster,
  async ({ clusterId }) => {
    await checkCompatibility(clusterId);
  },
  { exempt: 'reads' },
);

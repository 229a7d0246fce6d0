'use server';

import { requireFeature } from '@/lib/cluster/compatibility/check';
import { defineAction } from '@/lib/identity/auth/action';
import { EndWorkInput } from '@/lib/workspace/jobs/types';
import { endWork } from '@/lib/workspace/jobs/work';

export const endWorkAction = defineAction(
  'operator',
  EndWorkInput,
  async (input, { actor }) => {
    await requireFeature(input.clusterId, 'endWork');
    return endWork(input, actor);
  },
  { exempt: 'checks-itself' },
);

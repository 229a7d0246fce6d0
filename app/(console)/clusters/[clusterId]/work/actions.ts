'use server';

import { requireFeature } from '@/lib/cluster/compatibility/check';
import { defineAction } from '@/lib/identity/auth/action';
import { endWork } from '@/lib/workspace/jobs/activity';
import { EndWorkInput } from '@/lib/workspace/jobs/types';

export const endWorkAction = defineAction(
  'operator',
  EndWorkInput,
  async (input, { actor }) => {
    await requireFeature(input.clusterId, 'endWork');
    return endWork(input, actor);
  },
  { exempt: 'checks-itself' },
);

'use server';

import { requireFeature } from '@/lib/cluster/compatibility/check';
import { defineAction } from '@/lib/identity/auth/action';
import { stopActivity } from '@/lib/workspace/jobs/activity';
import { StopActivityInput } from '@/lib/workspace/jobs/types';

export const stopActivityAction = defineAction(
  'operator',
  StopActivityInput,
  async (input, { actor }) => {
    await requireFeature(input.clusterId, 'endWork');
    return stopActivity(input, actor);
  },
  { exempt: 'checks-itself' },
);

'use server';

import { defineAction } from '@/lib/identity/auth/action';
import { stopActivity } from '@/lib/workspace/jobs/activity';
import { StopActivityInput } from '@/lib/workspace/jobs/types';

export const stopActivityAction = defineAction(
  'operator',
  StopActivityInput,
  (input, { actor }) => stopActivity(input, actor),
  { exempt: 'checks-itself' },
);

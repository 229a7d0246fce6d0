'use server';

import { z } from 'zod';
import { PageOptions } from '@/lib/change-control/schemas';
import { startFromPage } from '@/lib/change-control/start';
import { defineAction } from '@/lib/identity/auth/action';
import { autoRestartChange } from '@/lib/operations/services/auto-restart';

/** Sets whether the controllers start data and compute nodes automatically. */
export const letComeBackAction = defineAction(
  'operator',
  PageOptions.extend({ clusterId: z.string().max(64), on: z.boolean() }),
  async ({ clusterId, on, ...options }, { actor }) =>
    startFromPage({ kind: 'configure', input: await autoRestartChange(clusterId, on) }, options, actor),
  { exempt: 'request' },
);

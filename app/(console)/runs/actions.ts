'use server';

import { z } from 'zod';
import { PageOptions } from '@/lib/change-control/schemas';
import { startFromPage } from '@/lib/change-control/start';
import { defineAction } from '@/lib/identity/auth/action';
import { abandonRun } from '@/lib/runs/abandon';
import { cancelRun } from '@/lib/runs/cancel';
import { requestPause } from '@/lib/runs/pause-request';
import { skipWait } from '@/lib/runs/skip-wait';

const Which = z.object({ runId: z.string() });
const Options = Which.extend({ request: z.enum(['pause', 'cancel']).nullable() });

export const cancelRunAction = defineAction(
  'operator',
  Which,
  ({ runId }, { actor }) => cancelRun({ runId, actor }),
  { exempt: 'first-aid' },
);

export const abandonRunAction = defineAction(
  'operator',
  Which,
  ({ runId }, { actor }) => abandonRun({ runId, actor }),
  { exempt: 'first-aid' },
);

export const resumeRunAction = defineAction(
  'operator',
  Which.extend(PageOptions.shape),
  ({ runId, ...options }, { actor }) => startFromPage({ kind: 'resume', input: { runId } }, options, actor),
  { exempt: 'request' },
);

/** Requests a pause or cancellation at the next safe point, or withdraws the request. */
export const requestPauseAction = defineAction(
  'operator',
  Options,
  ({ runId, request }, { actor }) => requestPause({ runId, request, actor }),
  { exempt: 'first-aid' },
);

/** An approval covers the plan with its waits, so skipping one counts as a direct change. */
export const skipWaitAction = defineAction(
  'administrator',
  Which.extend({ waitId: z.string(), word: z.string() }),
  (input, { actor }) => skipWait(input, actor),
);

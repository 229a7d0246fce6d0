import { z } from 'zod';
import { resultOfRun } from '@/lib/entry/pages/run-result';
import { defineRoute } from '@/lib/identity/auth/route';
import { getRunView } from '@/lib/runs/queries';

/** What a run has achieved. Only a run that succeeded has a result. */
export const GET = defineRoute('viewer', z.object({ runId: z.string() }), async ({ runId }) => ({
  result: await resultOfRun(await getRunView(runId)),
}));

import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { getRunView } from '@/lib/runs/queries';

/** One run with its stages and steps. */
export const GET = defineRoute('viewer', z.object({ runId: z.string() }), ({ runId }) => getRunView(runId));

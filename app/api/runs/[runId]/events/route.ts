import { z } from 'zod';
import { eventStreamHeaders } from '@/lib/core/http/sse';
import { defineRoute } from '@/lib/identity/auth/route';
import { tailStart } from '@/lib/runs/log-reader';
import { getRunPlan } from '@/lib/runs/queries';
import { runEventStream } from '@/lib/runs/stream';

const Query = z.object({
  runId: z.string(),
  after: z.coerce.number().int().min(0).optional(),
  tail: z.coerce.number().int().min(1).max(100_000).optional(),
});

/** Streams a run's state and log, resuming after the last line that the browser received. */
export const GET = defineRoute('viewer', Query, async ({ runId, after, tail }, { request, signal }) => {
  await getRunPlan(runId);
  const seen = Number.parseInt(request.headers.get('last-event-id') ?? '', 10);
  const from = seen >= 0 ? seen : (after ?? (tail ? await tailStart(runId, tail) : 0));
  return new Response(runEventStream({ runId, after: from, signal }), { headers: eventStreamHeaders });
});

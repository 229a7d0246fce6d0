import { z } from 'zod';
import { download } from '@/lib/core/http/download';
import { defineRoute } from '@/lib/identity/auth/route';
import { getRunPlan } from '@/lib/runs/queries';
import { planScript } from '@/lib/runs/script';

/** The run's plan as a downloadable shell script. It contains complete config files, including values that viewers may not see. */
export const GET = defineRoute('operator', z.object({ runId: z.string() }), async ({ runId }) => {
  const plan = await getRunPlan(runId);
  const name = `${plan.kind.replace(/[^a-z0-9-]/gi, '-')}.sh`;
  return download(name, 'text/x-shellscript', planScript(plan));
});

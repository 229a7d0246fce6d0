import { z } from 'zod';
import { download } from '@/lib/core/http/download';
import { getLocale } from '@/lib/core/i18n/locale';
import { defineRoute } from '@/lib/identity/auth/route';
import { logTextStream } from '@/lib/runs/log-download';
import { getRunPlan, logPage } from '@/lib/runs/queries';

const Query = z.object({
  runId: z.string(),
  format: z.enum(['text', 'json']).default('text'),
  step: z.string().optional(),
  after: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(1).max(2000).default(500),
});

/** The stored log, as a text download or as one page of JSON. */
export const GET = defineRoute('viewer', Query, async ({ runId, format, step, after, limit }) => {
  await getRunPlan(runId);
  const only = step === undefined ? {} : { stepKey: step };
  if (format === 'json') return logPage(runId, { after, limit, ...only });
  return download(
    `run-${runId}.log`,
    'text/plain',
    logTextStream(runId, { after, ...only }, await getLocale()),
  );
});

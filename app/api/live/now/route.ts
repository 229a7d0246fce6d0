import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { liveNow } from '@/lib/monitoring/status/status';

const Query = z.object({ cluster: z.string().max(64).optional() });

/** One snapshot of the live stream, for pages with their own event stream and to check that the session is valid. */
export const GET = defineRoute('viewer', Query, ({ cluster }, { user }) => liveNow(cluster, user.access), {
  on: 'any',
});

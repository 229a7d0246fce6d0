import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { resultPoints } from '@/lib/workspace/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** The last result of the user's own shell, as chart data. */
export const GET = defineRoute(
  'operator',
  OfShell,
  ({ shellId }, { user }) => resultPoints(shellId, user.id) ?? null,
);

import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { cancelScript } from '@/lib/workspace/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** Cancels the script running in the user's own shell. */
export const POST = defineRoute(
  'operator',
  OfShell,
  async ({ shellId }, { user }) => {
    await cancelScript(shellId, user.id, user.name);
    return null;
  },
  { exempt: 'first-aid' },
);

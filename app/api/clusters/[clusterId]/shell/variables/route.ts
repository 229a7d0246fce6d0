import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { variablesOf } from '@/lib/workspace/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** The variables in the user's own shell. */
export const GET = defineRoute('operator', OfShell, ({ shellId }, { user }) => variablesOf(shellId, user.id));

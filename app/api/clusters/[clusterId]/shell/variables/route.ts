import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { variablesOf } from '@/lib/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** The variables in the user's own shell. */
export const GET = defineRoute('operator', OfShell, ({ shellId }, { user }) => variablesOf(shellId, user.id));

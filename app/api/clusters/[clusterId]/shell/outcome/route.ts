import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { lastAnswer } from '@/lib/workspace/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** The outcome of the last script in the user's own shell, returned as soon as it finishes. */
export const GET = defineRoute('operator', OfShell, ({ shellId }, { user }) => lastAnswer(shellId, user.id));

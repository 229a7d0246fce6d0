import { Readable } from 'node:stream';
import { z } from 'zod';
import { download } from '@/lib/core/http/download';
import { defineRoute } from '@/lib/identity/auth/route';
import { resultCsv } from '@/lib/workspace/query/shell';

const OfShell = z.object({ shellId: z.string() });

/** The last result of the user's own shell as a file. */
export const GET = defineRoute('operator', OfShell, ({ shellId }, { user }) =>
  download('result.csv', 'text/csv', Readable.from(resultCsv(shellId, user.id))),
);

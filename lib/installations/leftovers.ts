import path from 'node:path';
import { quote } from '@/lib/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from './remote';

/** Makes `dir` if it is missing and removes the hidden half files that a run cut off in the middle of writing has left in it. */
export async function clearForWriting(ctx: HostContext, dir: string): Promise<void> {
  const options = briefly(ctx, `prepare ${path.posix.basename(dir)}`);
  await ctx.conn.exec(`mkdir -p ${quote(dir)} && rm -f ${quote(dir)}/.*.deck-*`, options);
}

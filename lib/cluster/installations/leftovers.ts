import path from 'node:path';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from './remote';

/** Creates `dir` if needed and removes temporary files left by an interrupted write. */
export async function clearForWriting(ctx: HostContext, dir: string): Promise<void> {
  const options = briefly(ctx, `prepare ${path.posix.basename(dir)}`);
  await ctx.conn.exec(`mkdir -p ${quote(dir)} && rm -f ${quote(dir)}/.*.deck-*`, options);
}

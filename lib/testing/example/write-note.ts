import { z } from 'zod';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { quote } from '@/lib/core/commands/quote';

const Args = z.object({ path: z.string().startsWith('/'), text: z.string() });

const writing = ({ path, text }: z.infer<typeof Args>) =>
  `printf '%s\n' ${quote(text)} > ${quote(`${path}.part`)} && mv -f ${quote(`${path}.part`)} ${quote(path)}`;

/** Leaves a note for users of the host. */
export const writeNote = hostAction<z.infer<typeof Args>>({
  name: 'write-note',
  impact: 'change',
  args: Args,
  describe: (args) => ({ commands: [writing(args)] }),
  async check(ctx, { path, text }) {
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal, check: false };
    return (await ctx.conn.exec(`cat ${quote(path)}`, options)).stdout.trim() === text ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await ctx.conn.exec(writing(args), { timeoutMs: CHECK_MS, signal: ctx.signal });
    ctx.log(`${args.path} written`);
  },
});

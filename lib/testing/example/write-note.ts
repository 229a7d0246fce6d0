import { z } from 'zod';
import { readText, run } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';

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
    return (await readText(ctx, path))?.trim() === text ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await run(ctx, writing(args));
    if ((await readText(ctx, args.path))?.trim() !== args.text)
      throw new AppError('NOTE-DIFFERS', {
        en: 'The note on the host differs from what Deck wrote.',
        zh: '主机上的留言与 Deck 写入的内容不一致。',
        remedy: { en: 'Resume the run.', zh: '请继续该任务。' },
      });
    ctx.log(`${args.path} written`);
  },
});

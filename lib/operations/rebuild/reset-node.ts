import { z } from 'zod';
import { requireStopped } from '@/lib/cluster/backup-files/files';
import { run } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { NOT_OWN } from '@/lib/operations/scaling/transfer-directories';
import { unmountedFindings } from './disks';
import { listed } from './remains';

const Directory = z.object({
  parameter: z.string(),
  path: z.string().startsWith('/'),
  only: z.array(z.string()).optional(),
});

const Args = z.object({
  node: NodeArgs,
  /** The node starts without what it had in these. */
  without: z.array(Directory),
  /** Those of them in which the review found no files. */
  gone: z.array(Directory),
  aside: z.array(z.object({ dir: z.string().startsWith('/'), names: z.array(z.string()) })),
  id: z.string(),
});
type Args = z.infer<typeof Args>;

const commandsOf = ({ aside, without, id }: Args): string[] => [
  ...aside.flatMap(({ dir, names }) => {
    const to = `${dir}/.deck-old-${id}`;
    const own = NOT_OWN.flatMap((name) => ['!', '-name', name]);
    return names.map(
      (name) =>
        shell`[ ! -d ${dir} ] || find ${`${dir}/`} -mindepth 1 -maxdepth 1 -name ${name} ${own} -exec sh -c 'mkdir -p "$0" && mv -t "$0" -- "$@"' ${to} {} +`,
    );
  }),
  // With allowVolumeCreation=false, the server does not create them.
  ...without.filter(({ parameter }) => parameter === 'volumes').map(({ path }) => shell`mkdir -p ${path}`),
];

/** Lets a node start without the directories that it lost. What no longer fits is renamed, never deleted. */
export const resetNode = hostAction<Args>({
  name: 'reset-lost-node',
  impact: 'disruptive',
  args: Args,
  effects: ({ without }) => ({
    puts: without.map(({ path, only }) => ({ path: only ? `${path}/${only.at(-1)}` : path })),
  }),
  describe: (args) => ({ commands: ['# check that the lost files are still missing', ...commandsOf(args)] }),
  async apply(ctx, args) {
    const { node, without, aside, id } = args;
    await requireStopped(ctx, { ...node, server: node });
    const unmounted = await unmountedFindings(
      ctx,
      without.map(({ path }) => path),
    );
    if (unmounted.length > 0) throw refusalOf(unmounted);
    const gone = args.gone.map((dir) => ({ ...dir, essential: true }));
    const list = await listed(ctx, gone);
    const back = gone.filter((dir) => list(dir)?.files.length);
    if (back.length > 0)
      throw new AppError('REBUILD-CHANGED', {
        en: `Files of ${node.alias} have appeared since the review. Deck left them alone.`,
        zh: `预览之后出现了 ${node.alias} 的文件，Deck 未改动这些文件。`,
        seen: back.map(({ path }) => path).join('\n'),
        remedy: {
          en: 'Start the rebuild again, so that it can use them.',
          zh: '请重新发起重建，以便使用这些文件。',
        },
      });
    await run(ctx, ['set -e', ...commandsOf(args)].join('\n'), 'set old files aside');
    for (const dir of new Set(aside.map((each) => `${each.dir}/.deck-old-${id}`)))
      ctx.log({ en: `any old files are in ${dir}`, zh: `旧文件（如有）位于 ${dir}` });
  },
});

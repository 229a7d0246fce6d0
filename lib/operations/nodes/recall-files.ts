import { quote, shell } from '@/lib/commands/quote';
import { fileOf } from '@/lib/installations/places';
import { hostOf, LOOK_MS, linesOf } from '@/lib/installations/remote';
import type { Action, ActionContext } from '@/lib/runs/action';
import { MakeRoomArgs, RecallFilesArgs } from './args-controllers';
import { renamed } from './hand-over';
import { copiesOf } from './kept';

async function run(ctx: ActionContext, lines: string[], label: string): Promise<string[]> {
  const options = { timeoutMs: LOOK_MS, signal: ctx.signal, label };
  return linesOf((await (await hostOf(ctx)).exec(lines.join('\n'), options)).stdout);
}

const copies = (args: RecallFilesArgs, runId: string) =>
  args.names.map((name) => ({
    from: `${copiesOf(args, args.of ?? runId)}/${name}`,
    to: fileOf(args, name),
  }));

/** Gives an installation the configuration files again that a run has replaced; where it did not come to that, they are still there. */
export const recallFiles: Action<RecallFilesArgs> = {
  name: 'recall-files',
  args: RecallFilesArgs,
  describe: (args) => ({
    commands: copies(args, '<run>').map(({ from, to }) => shell`[ ! -e ${from} ] || cp -p ${from} ${to}`),
  }),
  async check(ctx, args) {
    const differs = copies(args, ctx.runId).map(
      ({ from, to }) => `[ ! -e ${quote(from)} ] || cmp -s ${quote(from)} ${quote(to)} || echo ${quote(to)}`,
    );
    return (await run(ctx, differs, 'compare files')).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const back = copies(args, ctx.runId).map(({ from, to }) => {
      const part = `${to}.part`;
      return `if [ -e ${quote(from)} ]; then cp -p ${quote(from)} ${quote(part)} && mv -f ${quote(part)} ${quote(to)} && echo ${quote(to)} || exit 1; fi`;
    });
    for (const path of await run(ctx, [...back, 'sync'], 'put files back'))
      ctx.log({ en: `${path}: as before`, zh: `${path}：已恢复原内容` });
  },
};

/** Moves aside what earlier controllers of the same names have left: metadata of two groups must not meet. */
export const makeRoom: Action<MakeRoomArgs> = {
  name: 'make-room',
  args: MakeRoomArgs,
  describe: ({ paths }) => ({
    commands: paths.map((path) => shell`[ ! -e ${path} ] || mv ${path} ${path}.deck-old`),
  }),
  async check(ctx, { paths }) {
    const there = paths.map((path) => `[ ! -e ${quote(path)} ] || echo there`);
    return (await run(ctx, there, 'look for older metadata')).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, { paths }) {
    const away = paths.map(
      (path) => `if [ -e ${quote(path)} ]; then ${renamed(path, `${path}.deck-old`)} || exit 1; fi`,
    );
    await run(ctx, away, 'move older metadata aside');
  },
};

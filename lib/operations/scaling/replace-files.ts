import { differing, plannedFiles, writeFiles } from '@/lib/cluster/installations/config-files';
import { run, runLong } from '@/lib/cluster/installations/on-host';
import { fileOf } from '@/lib/cluster/installations/paths';
import { hostAction, hostOf, linesOf } from '@/lib/cluster/installations/remote';
import { copyFolderCommand } from '@/lib/cluster/permissions/secret-files';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { MakeRoomArgs, RecallFilesArgs, ReplaceFilesArgs } from '@/lib/cluster/rollout/node-change-args';
import { flush, flushAndEvict } from '@/lib/core/commands/flush';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { copiesOf } from './saved-config';
import { renamed } from './transfer-directories';

/** Saves the previous file in the installation's Deck directory, one folder per run. */
async function keepCopy(ctx: HostContext, at: InstalledAt, name: string): Promise<void> {
  const copies = copiesOf(at, ctx.runId);
  const from = fileOf(at, name);
  const to = `${copies}/${name}`;
  // A retry must not mistake its own partial work for the original.
  const command = `${copyFolderCommand(copies)} && { [ ! -e ${quote(from)} ] || [ -e ${quote(to)} ] || cp -p ${quote(from)} ${quote(to)}; }`;
  await run(ctx, command, `keep ${name}`);
}

/** Replaces an installation's config files by rename, after saving a copy of each. */
export const replaceFiles = hostAction<ReplaceFilesArgs>({
  name: 'replace-files',
  impact: 'disruptive',
  args: ReplaceFilesArgs,
  effects: (args) => ({ puts: plannedFiles(args).map(({ path, content }) => ({ path, text: content })) }),
  describe(args) {
    return {
      commands: args.files.map(
        ({ name }) => shell`cp -p ${fileOf(args, name)} ${copiesOf(args, '<run>')}/${name}`,
      ),
      files: plannedFiles(args),
    };
  },
  async check(ctx, args) {
    return (await differing(ctx, args, { keepComments: true })).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const files = await differing(ctx, args, { keepComments: true });
    await writeFiles(ctx, { ...args, files }, (name) => keepCopy(ctx, args, name));
  },
});

async function runLines(ctx: ActionContext, lines: string[], label: string): Promise<string[]> {
  return linesOf(await runLong(await hostOf(ctx), lines.join('\n'), label));
}

const copies = (args: RecallFilesArgs, runId: string) =>
  args.names.map((name) => ({
    from: `${copiesOf(args, args.of ?? runId)}/${name}`,
    to: fileOf(args, name),
  }));

/** Restores the config files that a run replaced in an installation. If the run did not get that far, they are still in place. */
export const recallFiles: Action<RecallFilesArgs> = {
  name: 'recall-files',
  impact: 'disruptive',
  args: RecallFilesArgs,
  effects: (args) => ({
    rewinds: true,
    puts: copies(args, '<run>').map(({ from, to }) => ({ path: to, from })),
  }),
  describe: (args) => ({
    commands: copies(args, '<run>').map(({ from, to }) => shell`[ ! -e ${from} ] || cp -p ${from} ${to}`),
  }),
  async check(ctx, args) {
    const differs = copies(args, ctx.runId).map(
      ({ from, to }) =>
        `${requireVisible(quote(from))}; [ ! -e ${quote(from)} ] || cmp -s ${quote(from)} ${quote(to)} || echo ${quote(to)}`,
    );
    return (await runLines(ctx, differs, 'compare files')).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const back = copies(args, ctx.runId).map(({ from, to }) => {
      // A config file that is a symbolic link stays one.
      return `if [ -e ${quote(from)} ]; then t=$(readlink -m ${quote(to)}) && cp -p ${quote(from)} "$t.part" && ${flushAndEvict('"$t.part"')} && cmp ${quote(from)} "$t.part" >&2 && mv -f "$t.part" "$t" && ${flush('"$t"')} && echo ${quote(to)} || exit 1; fi`;
    });
    for (const path of await runLines(ctx, back, 'restore files'))
      ctx.log({ en: `${path}: restored`, zh: `${path}：已恢复原内容` });
  },
};

/** Moves aside what earlier controllers with the same names left behind. Metadata of two Raft groups must not mix. */
export const makeRoom: Action<MakeRoomArgs> = {
  name: 'make-room',
  impact: 'disruptive',
  args: MakeRoomArgs,
  effects: ({ paths }) => ({ puts: paths.map((path) => ({ path })) }),
  describe: ({ paths }) => ({
    commands: paths.map((path) => shell`[ ! -e ${path} ] || mv ${path} ${path}.deck-old`),
  }),
  async check(ctx, { paths }) {
    const there = paths.map(
      (path) => `${requireVisible(quote(path))}; [ ! -e ${quote(path)} ] || echo there`,
    );
    return (await runLines(ctx, there, 'check for older metadata')).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, { paths }) {
    const away = paths.map(
      (path) => `if [ -e ${quote(path)} ]; then ${renamed(path, `${path}.deck-old`)} || exit 1; fi`,
    );
    await runLines(ctx, away, 'move older metadata aside');
  },
};

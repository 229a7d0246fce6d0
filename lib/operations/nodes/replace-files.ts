import type { InstalledAt } from '@/lib/clusters/node';
import { quote, shell } from '@/lib/commands/quote';
import { differing, plannedFiles, writeFiles } from '@/lib/installations/config-files';
import { fileOf } from '@/lib/installations/places';
import { hostOf, LOOK_MS } from '@/lib/installations/remote';
import type { Action, ActionContext } from '@/lib/runs/action';
import type { HostConnection } from '@/lib/ssh/types';
import { ReplaceFilesArgs } from './args';
import { copiesOf } from './kept';

/** Keeps what was there before in Deck's own directory of the installation, one folder a run. */
async function keepCopy(
  ctx: ActionContext,
  conn: HostConnection,
  at: InstalledAt,
  name: string,
): Promise<void> {
  const copies = copiesOf(at, ctx.runId);
  const [from, to] = [fileOf(at, name), `${copies}/${name}`];
  // A second attempt must not take its own half for what was there before.
  const command = `mkdir -p ${quote(copies)} && { [ ! -e ${quote(from)} ] || [ -e ${quote(to)} ] || cp -p ${quote(from)} ${quote(to)}; }`;
  await conn.exec(command, { timeoutMs: LOOK_MS, signal: ctx.signal, label: `keep ${name}` });
}

/** Replaces configuration files of one installation, each by a rename, after keeping a copy of what was there. */
export const replaceFiles: Action<ReplaceFilesArgs> = {
  name: 'replace-files',
  args: ReplaceFilesArgs,
  describe(args) {
    return {
      commands: args.files.map(
        ({ name }) => shell`cp -p ${fileOf(args, name)} ${copiesOf(args, '<run>')}/${name}`,
      ),
      files: plannedFiles(args),
    };
  },
  async check(ctx, args) {
    return (await differing(ctx, await hostOf(ctx), args)).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const conn = await hostOf(ctx);
    const files = await differing(ctx, conn, args);
    await writeFiles(ctx, conn, { ...args, files }, (name) => keepCopy(ctx, conn, args, name));
  },
};

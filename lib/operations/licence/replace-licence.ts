import { dirname } from 'node:path/posix';
import { licenceBytes } from '@/lib/clusters/licence-bytes';
import { quote, shell } from '@/lib/commands/quote';
import { AppError } from '@/lib/errors';
import { hashOf } from '@/lib/installations/hash';
import { clearForWriting } from '@/lib/installations/leftovers';
import { pathsOf } from '@/lib/installations/paths';
import { CHECK_MS, hostOf } from '@/lib/installations/remote';
import { placeLicence } from '@/lib/operations/deploy/place-licence';
import type { Action } from '@/lib/runs/action';
import { RecordLicenceArgs, ReplaceLicenceArgs } from './args';

const keptPath = (args: ReplaceLicenceArgs) => `${pathsOf(args).programs}/${args.kept}`;

/** Copies to a temporary name first, so that the kept file is never partial. A resumed run keeps the first copy. */
function keepCommand(args: ReplaceLicenceArgs): string {
  const [from, to] = [quote(pathsOf(args).licence), quote(keptPath(args))];
  const half = quote(`${pathsOf(args).programs}/.dolphindb.lic.deck-kept`);
  return `[ ! -e ${from} ] || [ -e ${to} ] || { cp -p ${from} ${half} && mv ${half} ${to}; }`;
}

function notThere(path: string, seen: string | undefined): AppError {
  return new AppError('LICENCE-WRITE', {
    en: `Deck wrote the new licence to ${path}, but the file’s content now differs from that licence.`,
    zh: `写入后 ${path} 与新的授权许可不一致。`,
    seen: seen ?? 'no file',
    remedy: {
      en: 'Check whether another program writes to this file, then resume the run.',
      zh: '请确认是否有其他程序写入该文件，然后继续执行。',
    },
  });
}

/** Replaces the licence file of one installation by a rename, after saving the old one next to it with a timestamp. */
export const replaceLicence: Action<ReplaceLicenceArgs> = {
  name: 'replace-licence',
  args: ReplaceLicenceArgs,
  needs: (args) => [{ writable: [dirname(pathsOf(args).licence)] }],
  describe: (args, step) => ({
    commands: [
      shell`cp -p ${pathsOf(args).licence} ${keptPath(args)}`,
      ...placeLicence.describe(args, step).commands,
    ],
  }),
  check: placeLicence.check,
  async apply(ctx, args) {
    const remote = await hostOf(ctx);
    const path = pathsOf(args).licence;
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    const content = await licenceBytes(args);
    await clearForWriting(remote, dirname(path));
    await remote.conn.exec(keepCommand(args), { ...options, label: 'keep the old licence' });
    await remote.conn.writeFile(path, content, { ...options, mode: 0o644 });
    const found = await hashOf(remote, path);
    if (found !== args.sha256) throw notThere(path, found);
    ctx.log({
      en: `wrote ${path} (SHA-256 ${args.sha256}) and saved the old file as ${args.kept}`,
      zh: `已写入 ${path}（SHA-256 ${args.sha256}），旧文件保存为 ${args.kept}`,
    });
  },
};

/** Makes a licence the cluster's current one, after it was verified on every node. */
export const recordLicence: Action<RecordLicenceArgs> = {
  name: 'record-licence',
  args: RecordLicenceArgs,
  describe: () => ({ commands: ['# in Deck: record this as the cluster’s licence'] }),
  async apply(ctx, args) {
    // Imported here, because actions do not open the database themselves.
    const { recordReplaced } = await import('./record');
    await recordReplaced(ctx.runId, args);
    ctx.log({ en: 'recorded', zh: '已登记' });
  },
};

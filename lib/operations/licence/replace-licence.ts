import { basename, dirname } from 'node:path/posix';
import { realPaths } from '@/lib/cluster/backup-files/list-links';
import { hashOf } from '@/lib/cluster/installations/hash';
import { clearForWriting } from '@/lib/cluster/installations/leftovers';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostOf } from '@/lib/cluster/installations/remote';
import { licenceBytes } from '@/lib/cluster/records/licence-bytes';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { placeLicence } from '@/lib/operations/deploy/place-licence';
import type { Action, HostContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import { RecordLicenceArgs, ReplaceLicenceArgs } from './args';

const keptPath = (args: ReplaceLicenceArgs) => `${pathsOf(args).programs}/${args.kept}`;

/** Copies to a temporary name first, so that the kept file is never partial. A resumed run keeps the first copy. */
function keepCommand(args: ReplaceLicenceArgs): string {
  const from = quote(pathsOf(args).licence);
  const to = quote(keptPath(args));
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

/** The installations of a host may link to the same licence. */
const withLock = keyedMutex();

/** Returns the file to write, so that a licence that is a symbolic link stays one. */
async function targetOf(remote: HostContext, args: ReplaceLicenceArgs): Promise<string | undefined> {
  const { licence, programs } = pathsOf(args);
  const [real, dir] = await realPaths(remote, [licence, programs]);
  return real === `${dir}/${basename(licence)}` ? undefined : real;
}

async function write(remote: HostContext, args: ReplaceLicenceArgs, content: Buffer): Promise<void> {
  const { licence } = pathsOf(args);
  if ((await hashOf(remote, licence)) === args.sha256) return;
  const options = { timeoutMs: CHECK_MS, signal: remote.signal };
  const target = await targetOf(remote, args);
  await clearForWriting(remote, dirname(licence));
  await remote.conn.exec(keepCommand(args), { ...options, label: 'keep the old licence' });
  if (target) await remote.conn.exec(shell`mkdir -p ${dirname(target)}`, options);
  await remote.conn.writeFile(target ?? licence, content, { ...options, mode: 0o644 });
}

/** Replaces the licence file of one installation by a rename, after saving the old one next to it with a timestamp. */
export const replaceLicence: Action<ReplaceLicenceArgs> = {
  name: 'replace-licence',
  impact: 'disruptive',
  args: ReplaceLicenceArgs,
  effects: (at) => ({ puts: [{ path: pathsOf(at).licence }] }),
  needs: (args) => [{ writable: [dirname(pathsOf(args).licence)] }],
  async preflight(ctx, args) {
    const remote = await hostOf(ctx);
    const target = await targetOf(remote, args);
    if (!target) return [];
    const host = remote.conn.address;
    const path = pathsOf(args).licence;
    return [
      ...(await unmetNeeds(remote.conn, [{ writable: [dirname(target)] }], ctx.signal)),
      finding.info('LICENCE-LINKED', {
        en: `${path} on ${host} is a symbolic link. Deck keeps the link and replaces its target, ${target}. Any other server that uses this file gets the new licence too.`,
        zh: `${host} 上的 ${path} 是符号链接。Deck 会保留链接并替换其目标 ${target}，使用该文件的其他 server 也会得到新的授权许可。`,
        host,
        remedy: {
          en: 'If other servers must keep the old licence, first replace the link with a copy of its target.',
          zh: '若其他 server 须继续使用旧的授权许可，请先用目标的副本替换该链接。',
        },
      }),
    ];
  },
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
    const content = await licenceBytes(args);
    await withLock(`${ctx.runId} ${remote.conn.address}`, () => write(remote, args, content));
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
  impact: 'change',
  args: RecordLicenceArgs,
  describe: () => ({ commands: ['# in Deck: record this as the cluster’s licence'] }),
  async apply(ctx, args) {
    // Imported here, because actions do not open the database themselves.
    const { recordReplaced } = await import('./record');
    await recordReplaced(ctx.runId, args);
    ctx.log({ en: 'recorded', zh: '已登记' });
  },
};

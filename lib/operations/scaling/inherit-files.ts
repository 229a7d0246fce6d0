import { requireStopped } from '@/lib/cluster/backup-files/files';
import { run } from '@/lib/cluster/installations/on-host';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { briefly, hostAction, hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { InheritFilesArgs } from '@/lib/cluster/rollout/node-change-args';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { KEY_FILES } from '@/lib/operations/metadata-backup/items';
import type { ActionContext } from '@/lib/runs/action';

type Part = InheritFilesArgs['part'];

const FILES: Record<Part, string[]> = {
  keys: KEY_FILES,
  sysmgmt: ['jobCheckPoint.meta', 'jobCheckPoint.tmp', 'jobEditlog.meta'],
};
const MAX_BYTES = 256 * 1024 * 1024;

const folderOf = (node: NodeArgs, part: Part): string => `${pathsOf(node).data}/${node.alias}/${part}`;
const filesOf = (node: NodeArgs, part: Part): string[] =>
  FILES[part].map((name) => `${folderOf(node, part)}/${name}`);

async function read(ctx: ActionContext, node: NodeArgs, part: Part): Promise<(Buffer | undefined)[]> {
  const conn = await ctx.connect(node.hostId);
  const contents: (Buffer | undefined)[] = [];
  for (const file of filesOf(node, part))
    contents.push(await conn.readFile(file, { ...briefly(ctx), maxBytes: MAX_BYTES }));
  return contents;
}

async function isCopied(ctx: ActionContext, { from, to, part }: InheritFilesArgs): Promise<boolean> {
  const copies = await read(ctx, to, part);
  return (await read(ctx, from, part)).every((content, at) =>
    content ? copies[at]?.equals(content) : !copies[at],
  );
}

/** New directories get the owner of their parent, because the controller may not run as the SSH user. */
const createFolder = (folder: string): string =>
  `make() { [ -d "$1" ] || { make "$(dirname "$1")" && mkdir "$1" && { chown --reference="$1/.." "$1" 2>/dev/null; true; }; }; }; make ${quote(folder)}`;

/** Gives a stopped new controller the RSA keys or the scheduled jobs of the controller that it replaces. */
export const inheritFiles = hostAction<InheritFilesArgs>({
  name: 'inherit-controller-files',
  impact: 'disruptive',
  args: InheritFilesArgs,
  describe: ({ from, to, part }) => ({
    commands: filesOf(from, part).map(
      (file) => shell`# copy ${file} from ${from.address} to ${folderOf(to, part)}, if it exists`,
    ),
  }),
  async preflight(ctx, { from, part }) {
    const tests = [folderOf(from, part), ...filesOf(from, part)]
      .map((file) => quote(file))
      .map((file) => `[ ! -e ${file} ] || [ -r ${file} ] || echo ${file}`);
    const seen = (await run(await hostOf(ctx, from.hostId), tests.join('\n'), 'check permissions')).trim();
    if (!seen) return [];
    return [
      finding.error('SETUP-HA-UNREADABLE', {
        en: `The SSH user cannot read the RSA keys or scheduled jobs of ${from.alias}, which the new controllers need.`,
        zh: `SSH 用户无权读取 ${from.alias} 的 RSA 密钥或定时作业文件，而新控制节点需要这些文件。`,
        host: from.address,
        seen,
        remedy: {
          en: 'Change the host’s credential so that Deck logs in as the files’ owner.',
          zh: '请为该主机改用文件属主的凭据。',
        },
      }),
    ];
  },
  check: async (ctx, args) => ((await isCopied(ctx, args)) ? 'done' : 'needed'),
  async apply(ctx, args) {
    const { from, to, part } = args;
    const folder = folderOf(to, part);
    const contents = await read(ctx, from, part);
    await requireStopped(ctx, to);
    await run(ctx, createFolder(folder), `create ${folder}`);
    for (const [at, file] of filesOf(to, part).entries()) {
      const content = contents[at];
      if (content) await ctx.conn.writeFile(file, content, { ...briefly(ctx), mode: 0o600 });
      // A checkpoint of the new controller must not be combined with the old one's edit log.
      const finish = content
        ? `chown --reference=${quote(folder)} ${quote(file)} 2>/dev/null; true`
        : `rm -f ${quote(file)}`;
      await run(ctx, finish, `finish ${file}`);
    }
    if (!(await isCopied(ctx, args)))
      throw new AppError('SETUP-HA-COPY', {
        en: `The files in ${folder} on ${to.address} differ from those of ${from.alias} after the copy.`,
        zh: `复制后，${to.address} 上 ${folder} 中的文件与 ${from.alias} 的不一致。`,
        remedy: {
          en: 'Make sure that no controller is running, then resume.',
          zh: '请确认没有控制节点在运行，然后继续执行。',
        },
      });
    ctx.log({ en: `${folder}: copied from ${from.alias}`, zh: `${folder}：已从 ${from.alias} 复制` });
  },
});

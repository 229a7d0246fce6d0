import { ConfigArgs } from '@/lib/cluster/installations/args';
import { differing, plannedFiles, writeFiles } from '@/lib/cluster/installations/config-files';
import { readText, succeeds } from '@/lib/cluster/installations/on-host';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import { hostAction } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { meaningOf } from './attempts/differences';

type ConfigFile = ConfigArgs['files'][number];

/** The files that Raft holds after the first start; the other two stay plain files. */
const GROUP_FILES = new Set(['cluster.nodes', 'cluster.cfg']);

async function startedBefore(ctx: HostContext, args: ConfigArgs): Promise<boolean> {
  const { ha, controller } = args;
  if (!ha || !controller) return false;
  const raft = quote(`${pathsOf(args).data}/${controller}/raft`);
  return succeeds(ctx, `[ -d ${raft} ]`);
}

function groupOwns(address: string, path: string, now: string, planned: string): AppError {
  const lines = new Set(meaningOf(now).split('\n'));
  const added = meaningOf(planned)
    .split('\n')
    .filter((line) => !lines.has(line));
  return new AppError('DEPLOY-GROUP-OWNS', {
    en: `Deck cannot write ${path} on ${address}, because its controller has already been started. After the first start, the controllers ignore this file and read the configuration from their Raft log.`,
    zh: `${address} 上的控制节点已启动过，Deck 无法写入 ${path}。首次启动后，控制节点从 Raft 日志读取配置，不再读取该文件。`,
    seen:
      added.length > 0
        ? `not on the host: ${added.slice(0, 10).join(' | ')}`
        : 'the file on the host has lines that are not in the plan',
    remedy: {
      en: 'Change the settings of a deployed cluster on its Config tab. If someone has edited this file on the host of a draft, destroy the draft and deploy again.',
      zh: '已部署集群的参数请在其“配置”页中修改。若草稿所在主机上的该文件被手动修改过，请销毁该草稿后重新部署。',
      targets: ['page config'],
    },
  });
}

/** Returns the files to write. Once a Raft group has started, its files are skipped if they are equivalent and rejected if not. */
async function filesToWrite(ctx: HostContext, args: ConfigArgs): Promise<ConfigFile[]> {
  const changed = await differing(ctx, args);
  if (!changed.some(({ name }) => GROUP_FILES.has(name)) || !(await startedBefore(ctx, args))) return changed;
  const own = changed.filter(({ name }) => !GROUP_FILES.has(name));
  if (args.groupKnown) return own;
  for (const { name, content } of changed.filter((file) => GROUP_FILES.has(file.name))) {
    const path = fileOf(args, name);
    const now = (await readText(ctx, path)) ?? '';
    if (meaningOf(now) !== meaningOf(content)) throw groupOwns(ctx.conn.address, path, now, content);
  }
  return own;
}

/** Writes the configuration files of one installation, each by a rename. */
export const writeConfig = hostAction<ConfigArgs>({
  name: 'write-config',
  impact: 'disruptive',
  args: ConfigArgs,
  describe(args) {
    return {
      commands: [shell`mkdir -p ${pathsOf(args).config}`],
      files: plannedFiles({ ...args, isNew: true }),
    };
  },
  async check(ctx, args) {
    return (await filesToWrite(ctx, args)).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const files = await filesToWrite(ctx, args);
    await writeFiles(ctx, { ...args, files, isNew: true });
  },
});

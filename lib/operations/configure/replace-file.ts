import { dirname } from 'node:path/posix';
import { writeConfigText } from '@/lib/cluster/installations/config-text';
import { readText } from '@/lib/cluster/installations/on-host';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { copyFolderCommand } from '@/lib/cluster/permissions/secret-files';
import { quote } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { HostContext } from '@/lib/runs/action';
import { ReplaceFileArgs } from './args';
import { editConflict } from './edit-conflict';

/** How many earlier versions of the files each installation keeps. */
const BACKUPS_KEPT = 20;

const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
const nameIn = (path: string) => path.slice(path.lastIndexOf('/') + 1);

function backupCommands(path: string, backup: string): string[] {
  const all = `${folderOf(path)}/.deck-backup`;
  const copy = `${all}/${backup}/${nameIn(path)}`;
  return [
    `${copyFolderCommand(all)} && mkdir -p ${quote(`${all}/${backup}`)}`,
    // A resumed run must not mistake its own partial work for the original.
    `[ -e ${quote(copy)} ] || cp -p ${quote(path)} ${quote(copy)}`,
    `cd ${quote(all)} && ls -1 | sort -r | tail -n +${BACKUPS_KEPT + 1} | while read -r old; do rm -rf -- "./$old"; done`,
  ];
}

/** Throws CONFIG-CHANGED if the file matches neither the change's base nor its target. */
async function checkFile(ctx: HostContext, args: ReplaceFileArgs): Promise<'done' | 'needed'> {
  const now = await readText(ctx, args.path);
  if (now === args.text) return 'done';
  if (now !== undefined && sha256(now) === args.baseHash) return 'needed';
  throw await editConflict(
    args.clusterId,
    args.key,
    `${ctx.conn.address}:${args.path}`,
    now ?? '',
    args.text,
  );
}

/** Replaces one config file by a rename, after saving a copy of the old one. */
export const replaceFile = hostAction<ReplaceFileArgs>({
  name: 'replace-file',
  impact: 'change',
  isRepeatable: true,
  args: ReplaceFileArgs,
  effects: ({ path, text }) => ({ puts: [{ path, text }] }),
  needs: ({ path }) => [{ writable: [dirname(path)] }],
  describe: ({ path, text, backup }) => ({
    commands: backupCommands(path, backup),
    files: [{ path, content: text }],
  }),
  async check(ctx, args) {
    return checkFile(ctx, args);
  },
  async apply(ctx, args) {
    const { path, text, backup } = args;
    if ((await checkFile(ctx, args)) === 'done') return;
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    for (const command of backupCommands(path, backup)) await ctx.conn.exec(command, options);
    const bytes = await writeConfigText(ctx, path, text);
    ctx.log({
      en: `wrote ${path} (${bytes} bytes) and saved the old file as .deck-backup/${backup}`,
      zh: `已写入 ${path}（${bytes} 字节），旧文件保存为 .deck-backup/${backup}`,
    });
  },
});

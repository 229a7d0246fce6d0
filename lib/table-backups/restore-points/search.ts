// Searches a directory for backups, and explains the parts that Deck's user cannot read.
import { posix } from 'node:path';
import { CHECK_MS, execWhole, linesOf } from '@/lib/cluster/installations/remote';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { nearestExisting } from '@/lib/core/commands/directories';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { visible } from '@/lib/core/show';
import type { Remedy, Text } from '@/lib/core/text';
import type { ConnectOptions, HostConnection } from '@/lib/protocols/ssh/types';
import { MANIFEST_FILE } from './layout';

type Host = Pick<HostConnection, 'exec' | 'address'>;

/** A path that may hold backups, and why Deck could not read it. */
export interface Unsearched {
  path: string;
  message: Text;
  remedy?: Remedy | undefined;
  seen: string;
}

const MAX_UNSEARCHED = 20;
const CLOSED_DIRECTORY = ['-type', 'd', '(', '!', '-readable', '-o', '!', '-executable', ')'];
const report = (kind: 'closed' | 'file' | 'parent'): string[] => ['-printf', `${kind}\\t%u\\t%m\\t%p\\n`];

/** Prints the user, and what is closed to it at, above or below the path. Files count only if they match `pattern`. */
const searchCommand = (path: string, pattern: string): string =>
  [
    shell`export LC_ALL=C; id -un; p=${path}`,
    nearestExisting('$p'),
    shell`if [ "$d" != "$p" ] && [ -d "$d" ] && [ ! -x "$d" ]; then find -H "$d" -maxdepth 0 ${report('parent')}; exit; fi`,
    shell`find -H "$p" -maxdepth 4 ${CLOSED_DIRECTORY} -prune '(' ${OF_FILE_SYSTEM} -o ${report('closed')} ')' \\`,
    shell`  -o -type f -path ${pattern} '(' -readable -printf 'found\\t%p\\n' -o ${report('file')} ')'`,
  ].join('\n');

function closedIn(address: string, [user = '', ...lines]: string[]): Unsearched[] {
  return lines.flatMap((line) => {
    const [, kind, name = '', mode, path] = /^(closed|file|parent)\t([^\t]+)\t(\d+)\t(.+)$/.exec(line) ?? [];
    if (!path) return [];
    const owner = /^\d+$/.test(name) ? `uid ${name}` : name;
    // With the slash, chown follows a link to the directory.
    const whole = `${kind === 'file' ? posix.dirname(path) : path}/`;
    const own = shell`chmod -R u+rX ${whole} && chown -R ${user} ${whole}`;
    const enter = shell`chmod a+x ${path}`;
    return {
      path,
      seen: `Permission denied: owner ${owner}, mode ${mode}`,
      message: {
        en: `Deck works as ${user} on ${address}, and has no permission to read ${visible(path)}, which belongs to ${owner}. Any backups there may be intact.`,
        zh: `Deck 在 ${address} 上使用的用户 ${user} 无权读取 ${visible(path)}（属主为 ${owner}）。其中的备份可能仍然完好。`,
      },
      remedy:
        kind === 'parent'
          ? {
              en: `Check that the backup disk is mounted. Then run this as root, and try again: ${enter}`,
              zh: `请确认备份磁盘已挂载，然后以 root 执行以下命令并重试：${enter}`,
            }
          : {
              en: `Check that the backup disk is mounted. If another host still writes there, use that host instead. Otherwise, if the path holds only Deck’s backups, run this as root (for NFS, on its server, with this user’s uid), and try again: ${own}`,
              zh: `请确认备份磁盘已挂载。若其他主机仍在写入该位置，请改用那台主机。否则，确认其中只有 Deck 的备份后，以 root 执行以下命令并重试（NFS 须在其服务端执行，并使用该用户的 uid）：${own}`,
            },
    };
  });
}

const unread = (address: string, path: string, seen: string): Unsearched => ({
  path,
  seen: seen.trim().slice(0, 1000),
  message: {
    en: `Deck could not read all of ${visible(path)} on ${address}, so it cannot tell which backups are there.`,
    zh: `Deck 未能完整读取 ${address} 上的 ${visible(path)}，无法确定其中有哪些备份。`,
  },
  remedy: {
    en: 'Check the path and its permissions, and that its disk is mounted and working. Then try again.',
    zh: '请检查路径及其权限，并确认磁盘已挂载且工作正常，然后重试。',
  },
});

/** Returns the directories of the restore points below a directory, newest first within a policy. Throws SSH errors. */
export async function searchPoints(
  conn: HostConnection,
  directory: string,
  options: ConnectOptions,
): Promise<{ paths: string[]; unsearched: Unsearched[] }> {
  const command = searchCommand(directory, `*/points/*/${MANIFEST_FILE}`);
  const { stdout, stderr, exitCode } = await execWhole(conn, command, {
    ...options,
    check: false,
    label: `search ${directory}`,
  });
  const lines = linesOf(stdout);
  const unsearched = closedIn(conn.address, lines).slice(0, MAX_UNSEARCHED);
  if (exitCode !== 0) unsearched.push(unread(conn.address, directory, stderr || `find: exit ${exitCode}`));
  const manifests = lines.flatMap((line) => /^found\t(.+)$/.exec(line)?.[1] ?? []);
  return {
    paths: manifests
      .map((file) => posix.dirname(file))
      .sort()
      .reverse(),
    unsearched,
  };
}

/** Returns the error for backups in `path` that Deck has failed to read. It names the owner of whatever is in the way. */
export async function unreadableBackup(conn: Host, path: string, seen: string): Promise<AppError> {
  const options = { timeoutMs: CHECK_MS, check: false, partial: true, label: `inspect ${path}` };
  // Opening only the policy's directory would not let Deck write or delete in it.
  const root = path.replace(/\/points(\/\d{8}T[^/]*(\/.*)?)?$/, '');
  const { stdout } = await conn.exec(searchCommand(root, path), options);
  const found = closedIn(conn.address, linesOf(stdout))[0] ?? unread(conn.address, path, seen);
  return new AppError('BACKUP-UNREADABLE', {
    en: `Deck cannot check the backups. ${found.message.en}`,
    zh: `Deck 无法检查备份。${found.message.zh}`,
    seen: found.seen,
    remedy: found.remedy,
  });
}

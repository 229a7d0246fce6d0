// A node keeps its log open, so it writes on to a file that logrotate has renamed, and later deleted.
import { posix } from 'node:path';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';

const READ_MS = 15_000;

/** Rotation adds a date before the name, a number or date before its extension, or anything after it. */
function isNamedAfter(log: string, file: string): boolean {
  const { base, name, ext } = posix.parse(log);
  const own = posix.basename(file);
  if (own.startsWith(base) || own.replace(/^\d[\d_.-]{7,}/, '').startsWith(base)) return true;
  return own.startsWith(name) && own.slice(name.length).replace(/^[._-]\d[\d_-]*/, '') === ext;
}

/** Returns a path to the file that a process writes to instead of its log, if any. Throws LOG-OPEN-FILES and SSH errors. */
export async function renamedLogOf(
  conn: Pick<HostConnection, 'address' | 'exec'>,
  pid: number,
  log: string,
): Promise<string | undefined> {
  // Descriptors close during the listing, so only an error about the directory itself counts.
  const command = `ls /proc/${pid}/fd >/dev/null || { echo denied; exit 0; }
find /proc/${pid}/fd -type l -perm -u+w -printf '%p %l\\n' | while read -r fd name; do
case \${name##*/} in *${quote(posix.parse(log).name)}*) ;; *) continue;; esac
if [ "$fd" -ef ${quote(log)} ]; then echo current; elif [ -f "$fd" ]; then printf '%s %s\\n' "$fd" "$name"; fi
done`;
  const { stdout, stderr } = await conn.exec(command, {
    timeoutMs: READ_MS,
    label: 'find the open log file',
  });
  if (/^denied$/m.test(stdout))
    throw new AppError('LOG-OPEN-FILES', {
      en: `Deck cannot list the open files of process ${pid} on ${conn.address}.`,
      zh: `Deck 无法列出 ${conn.address} 上进程 ${pid} 打开的文件。`,
      seen: stderr.trim(),
      remedy: {
        en: 'Use a credential with sudo, or one for the user that runs DolphinDB.',
        zh: '请改用具有 sudo 权限的凭据，或运行 DolphinDB 的用户的凭据。',
      },
    });
  if (/^current$/m.test(stdout)) return undefined;
  const open = [...stdout.matchAll(/^(\/proc\/\d+\/fd\/\d+) (.+?)(?: \(deleted\))?$/gm)];
  return open.find(([, , file = '']) => isNamedAfter(log, file))?.[1];
}

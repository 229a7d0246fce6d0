import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { pathsOf } from '../paths';
import { briefly } from '../remote';

/** The files in which an init script or a monitor looks up a node's process. */
export interface PidFiles {
  pid: number;
  paths: string[];
}

/** Returns a command that prints the pid files that name a process. DolphinDB writes none itself. */
export function pidFilesCommand(node: NodeArgs, pid: number): string {
  const { programs, work, log, data } = pathsOf(node);
  const own = quoteAll([node.dir, programs, work, log, data]);
  const small = `-type f -size -2 \\( -iname '*.pid' -o -name pid \\)`;
  return `{ find /run/ /tmp/ /var/tmp/ ${quote(node.dir)}/ -maxdepth 2 ${small} ! -path '/run/deck-*'; find -H ${own} -maxdepth 1 ${small}; } 2>/dev/null | sort -u | xargs -rd '\\n' grep -lsx ${pid} | sed 's/^/PIDFILE /'`;
}

/** Reads the output of `pidFilesCommand`. */
export const parsePidFiles = (output: string): string[] =>
  [...output.matchAll(/^PIDFILE (.*)$/gm)].map(([, path = '']) => path);

/** Writes a node's new pid to the files that still hold its old one, so that the script that wrote them keeps working. */
export async function updatePidFiles(
  ctx: HostContext,
  { pid: old, paths }: PidFiles,
  pid: number,
  root: boolean,
): Promise<void> {
  // With fs.protected_regular, even root cannot use `>` on another user's file in /tmp.
  const lines = paths.map((path) => {
    const file = quote(path);
    return `if [ ! -L ${file} ] && grep -qsx ${old} ${file}; then echo ${pid} | dd of=${file} conv=nocreat oflag=nofollow 2>/dev/null && echo DONE ${file} || echo STALE ${file}; fi`;
  });
  const { stdout } = await ctx.conn.exec(lines.join('\n'), { ...briefly(ctx, 'update pid files'), root });
  for (const [, outcome, file] of stdout.matchAll(/^(DONE|STALE) (.*)$/gm))
    if (outcome === 'DONE') ctx.log(`echo ${pid} > ${file}`);
    else
      ctx.log(
        {
          en: `Deck may not write to ${file}, so it still names the old process ${old}. Write ${pid} to it as root`,
          zh: `Deck 无权写入 ${file}，其中仍是旧的进程号 ${old}。请以 root 身份写入 ${pid}`,
        },
        'err',
      );
}

import { posix as path } from 'node:path';

/** A process with the command line of a DolphinDB node, whose executable has another name. */
export interface RenamedProcess {
  pid: number;
  executable: string;
  mode: string;
}

const ROLES = 'controller|agent|datanode|computenode|single';
/** These have a node's options on their command line because they started it. */
const LAUNCHER =
  /^(sudo|su|runuser|setpriv|(a|ba|da|z|k)?sh|busybox|timeout|time|strace|gdb|screen|tmux|docker(-init)?|tini|dumb-init)$/;

/** Prints the processes that have a node's role as an argument, whatever their name. */
export const renamedCommand = [
  `for f in $(LC_ALL=C grep -alszxE '${ROLES}' /proc/[0-9]*/cmdline); do p=\${f%/cmdline}`,
  `printf 'role\\t%s\\t%s\\t' "\${p#/proc/}" "$(readlink "$p/exe")"; tr '\\0\\n' '\\t ' <"$f"; echo`,
  'done 2>/dev/null; true',
].join('\n');

/** Parses the output of `renamedCommand`; other lines are ignored. */
export function parseRenamed(output: string): RenamedProcess[] {
  return output.split('\n').flatMap((line) => {
    const [kind, pid, exe = '', first = '', ...args] = line.split('\t');
    const executable = exe.replace(/ \(deleted\)$/, '') || first;
    const name = path.basename(executable);
    const mode = args.includes('-mode') ? (args[args.indexOf('-mode') + 1] ?? '') : '';
    const isNode =
      ROLES.split('|').includes(mode) &&
      args.some((arg) => /^-(console|home|localSite|logFile|nodesFile)$/.test(arg));
    const launches =
      [name, path.basename(first)].some((each) => LAUNCHER.test(each)) ||
      args.some((arg, at) => path.basename(arg) === 'dolphindb' && args[at - 1] !== '-home');
    if (kind !== 'role' || !isNode || name === 'dolphindb' || launches) return [];
    return [{ pid: Number(pid), executable, mode }];
  });
}

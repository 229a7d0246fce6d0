import { posix } from 'node:path';
import type { HostContext } from '@/lib/runs/action';
import { runCheck } from '../remote';
import { ancestorsOf, descendantsOf, type TableRow } from './process-table';
import { isHelper, isShell } from './programs';
import { mayEndOthers, mayRestart } from './script-behaviour';
import { fieldOf } from './settings';

/** A shell above a node, and what it will do when the node exits. */
export interface ParentShell {
  pid: number;
  /** The script that it runs, if that is a file. */
  file?: string;
  /** `prompt`: it waits for a user. `once`: it runs its script to the end. `unread`: Deck could not find its script. */
  does: 'prompt' | 'once' | 'restarts' | 'ends-others' | 'unread';
}

/**
 * Prints a shell's arguments and its script. Shells keep a script open on a high descriptor or read it from standard
 * input, but their subshells only name it. The output may hold passwords, so it is never shown.
 */
function shellCommand(pid: number): string {
  const proc = `/proc/${pid}`;
  return [
    `echo "ARGS-${pid} $(base64 -w0 ${proc}/cmdline)"`,
    String.raw`a=$(tr '\0' '\n' <${proc}/cmdline | sed 1d | grep -v '^[-+]' | head -n 1); case $a in /*) ;; *) a=${proc}/cwd/$a;; esac`,
    `for f in ${proc}/fd/255 ${proc}/fd/10 "$a" ${proc}/fd/0; do [ -f "$f" ] && [ -s "$f" ] && [ -r "$f" ] || continue`,
    `  echo "FILE-${pid} $(readlink -f "$f")"; echo "TEXT-${pid} $(head -c 65536 "$f" | base64 -w0)"; break`,
    'done',
  ].join('\n');
}

/** Returns the programs below a shell that are neither the node nor its parents or children. */
function besideNode(table: TableRow[], shell: number, node: number): TableRow[] {
  const family = [...ancestorsOf(table, node), ...descendantsOf(table, [node])];
  return descendantsOf(table, [shell]).filter(
    (row) => row.pid !== node && !family.includes(row) && !isHelper(row),
  );
}

/** Reads one shell from the output of `shellCommand`. Pure. */
function parseShell(
  output: string,
  table: TableRow[],
  shell: TableRow,
  node: number,
  child?: string,
): ParentShell {
  const { pid } = shell;
  const decoded = (name: string) => Buffer.from(fieldOf(output, `${name}-${pid}`) ?? '', 'base64').toString();
  const [, ...args] = decoded('ARGS').replace(/\0$/, '').split('\0');
  const inline = args.findIndex((arg) => /^-[a-z]*c[a-z]*$/.test(arg));
  const file = inline < 0 ? fieldOf(output, `FILE-${pid}`) : undefined;
  const script = inline < 0 ? decoded('TEXT') : args.slice(inline + 1).join('\n');
  const found = { pid, ...(file && { file }) };
  if (!script) {
    const atPrompt = shell.terminal && !shell.forked && args.every((arg) => arg.startsWith('-'));
    return { ...found, does: atPrompt ? 'prompt' : 'unread' };
  }
  if (mayRestart(script)) return { ...found, does: 'restarts' };
  return {
    ...found,
    does: mayEndOthers(script, besideNode(table, pid, node).length > 0, child) ? 'ends-others' : 'once',
  };
}

/** Reads the shells among a process's ancestors, nearest first. */
export async function shellsAbove(ctx: HostContext, table: TableRow[], pid: number): Promise<ParentShell[]> {
  const shells = ancestorsOf(table, pid).filter(isShell);
  if (shells.length === 0) return [];
  const command = `{ ${shells.map((shell) => shellCommand(shell.pid)).join('\n')}\n} 2>/dev/null; true`;
  const output = await runCheck(ctx, command, 'inspect parent shells');
  return shells.map((shell, at) => {
    const below = fieldOf(output, `FILE-${shells[at - 1]?.pid}`);
    return parseShell(output, table, shell, pid, below && posix.basename(below));
  });
}

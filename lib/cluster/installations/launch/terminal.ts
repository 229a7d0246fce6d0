import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { briefly, runCheck } from '../remote';
import { ancestorsOf, type TableRow } from './process-table';
import { isHelper, programOf } from './programs';
import { fromBytes, type ProcessSettings, variableOf } from './settings';

/** Returns the programs that a hangup of a process's terminal would kill. SIGHUP is the lowest bit of the mask of ignored signals. */
export async function hungUpWith(ctx: HostContext, table: TableRow[], pid: number): Promise<TableRow[]> {
  const own = table.find((row) => row.pid === pid);
  const family = [own, ...ancestorsOf(table, pid)];
  const others = table.filter(
    (row) => own?.terminal && row.group === own.group && !family.includes(row) && !isHelper(row),
  );
  if (others.length === 0) return [];
  const files = others.map((row) => `/proc/${row.pid}/status`).join(' ');
  const ignoring = await runCheck(
    ctx,
    `grep -lsE '^SigIgn:.*[13579bdf]$' ${files}; true`,
    'check the terminal',
  );
  return others.filter((row) => !ignoring.includes(`/proc/${row.pid}/`));
}

/** True if the tmux above a process runs a command when a pane or its session ends. */
export async function hasExitHooks(
  ctx: HostContext,
  table: TableRow[],
  pid: number,
  settings: ProcessSettings,
): Promise<boolean> {
  const tmux = ancestorsOf(table, pid).find((row) => programOf(row).startsWith('tmux'));
  const socket = variableOf(settings, 'TMUX')?.split(',')[0];
  if (!tmux || !socket) return false;
  const pane = quote(variableOf(settings, 'TMUX_PANE') ?? '');
  const show = `timeout 5 ${quote(tmux.exe ?? 'tmux')} -S ${quote(fromBytes(socket))} show-hooks`;
  // A user chose this executable, so it does not run as root.
  const command = `for o in -g -gw '' -w -p; do ${show} $o -t ${pane} 2>/dev/null </dev/null; [ $? != 124 ] || { echo 'tmux did not respond within 5 s' >&2; exit 1; }; done`;
  const { stdout } = await ctx.conn.exec(command, briefly(ctx, 'ask tmux for its hooks'));
  return /^(pane-died|pane-exited|session-closed|window-unlinked)\S* ./m.test(stdout);
}

import { isServer, listProcesses, parseProcesses } from '@/lib/core/commands/processes';
import { asKnown } from '../process/known-processes';

/** A systemd service, of the system or of the user with this uid. */
export interface UnitName {
  unit: string;
  uid?: number;
}

/** One process on a host, with its position in the process tree and its cgroup. */
export interface TableRow {
  pid: number;
  parent: number;
  group: number;
  /** The kernel's name for it: at most 15 characters, and a script's name instead of its interpreter's. */
  name: string;
  /** Absent if the login may not see it. */
  exe?: string;
  /** Start time in clock ticks since boot. */
  startedAt?: number;
  /** It has a controlling terminal. */
  terminal?: true;
  /** It is a copy of its parent that has not executed a program, such as a subshell. */
  forked?: true;
  /** Only for processes whose command line mentions DolphinDB. */
  args?: string[];
  /** The `-mode` of a DolphinDB server. */
  mode?: string;
  alias?: string;
  /** Its path in systemd's hierarchy. */
  cgroup?: string;
  /** Absent in a login session or another scope. */
  service?: UnitName;
}

/** Matches systemd's line in /proc/PID/cgroup, with cgroup v1 or v2. */
export const SYSTEMD_CGROUP = '^(0:|[0-9]+:name=systemd):/.';
/** PF_FORKNOEXEC in the flags of /proc/PID/stat. */
const FORKED = 0x40;

/** Returns a command that lists all processes of a host. `listing` must include `listProcesses`. */
export function tableCommand(listing = listProcesses()): string {
  const fields = String.raw`([0-9]+) ([0-9]+) \S+ (\S+) \S+ ([0-9]+) (\S+ ){12}([0-9]+)`;
  return [
    listing,
    String.raw`cat /proc/[0-9]*/stat 2>/dev/null | LC_ALL=C sed -nE 's/^([0-9]+) \((.*)\) [^Z] ${fields} .*/PROC \1 \3 \4 \5 \6 \8 \2/p'`,
    String.raw`find /proc/[0-9]*/exe -maxdepth 0 -printf 'EXE %h %l\n' 2>/dev/null`,
    `grep -HsE '${SYSTEMD_CGROUP}' /proc/[0-9]*/cgroup`,
  ].join('\n');
}

/** Returns the service that a cgroup path belongs to. */
function serviceIn(cgroup: string): UnitName | undefined {
  const unit = cgroup.split('/').findLast((part) => /\.(service|scope)$/.test(part));
  if (!unit?.endsWith('.service')) return undefined;
  const uid = /\/user@(\d+)\.service\//.exec(cgroup)?.[1];
  return { unit, ...(uid && { uid: Number(uid) }) };
}

const byPidIn = (output: string, line: RegExp): Map<number, string> =>
  new Map([...output.matchAll(line)].map(([, pid, value = '']) => [Number(pid), value]));

/** Reads the output of `tableCommand`. */
export function parseTable(output: string): TableRow[] {
  const known = new Map(parseProcesses(output).map((process) => [process.pid, asKnown(process)]));
  const cgroups = byPidIn(output, /^\/proc\/(\d+)\/cgroup:\d+:[^:]*:(.*)$/gm);
  const executables = byPidIn(output, /^EXE \/proc\/(\d+) (\/.*?)(?: \(deleted\))?$/gm);
  const lines = output.matchAll(/^PROC (\d+) (\d+) (\d+) (-?\d+) (\d+) (\d+) (.*)$/gm);
  return [...lines].map(([, id, parent, group, terminal, flags, startedAt, name = '']): TableRow => {
    const pid = Number(id);
    const process = known.get(pid);
    const exe = executables.get(pid);
    const cgroup = cgroups.get(pid);
    const service = cgroup && serviceIn(cgroup);
    const alias = process?.localSite?.split(':')[2];
    return {
      pid,
      parent: Number(parent),
      group: Number(group),
      name,
      startedAt: Number(startedAt),
      ...(exe && { exe }),
      ...(terminal !== '0' && { terminal: true }),
      ...((Number(flags) & FORKED) !== 0 && { forked: true }),
      ...(process && { args: process.args }),
      ...(process && isServer(process) && { mode: process.mode ?? 'single', ...(alias && { alias }) }),
      ...(cgroup && { cgroup }),
      ...(service && { service }),
    };
  });
}

/** Returns the parent of a process, its parent and so on, without process 1. */
export function ancestorsOf(table: TableRow[], pid: number): TableRow[] {
  const byPid = new Map(table.map((row) => [row.pid, row]));
  const found: TableRow[] = [];
  let next = byPid.get(byPid.get(pid)?.parent ?? 0);
  for (; next && next.pid !== 1 && !found.includes(next); next = byPid.get(next.parent)) found.push(next);
  return found;
}

/** Returns the children of these processes, their children and so on. */
export function descendantsOf(table: TableRow[], pids: number[]): TableRow[] {
  const children = table.filter(({ parent }) => pids.includes(parent));
  const rest = table.filter((row) => !children.includes(row));
  const next = children.map(({ pid }) => pid);
  return children.length === 0 ? [] : [...children, ...descendantsOf(rest, next)];
}

/** Returns the processes in the cgroup of a unit. */
export const membersOf = (table: TableRow[], { unit, uid }: UnitName): TableRow[] =>
  table.filter(({ service }) => service?.unit === unit && service.uid === uid);

/** True for a data or compute node. */
export const isWorkerRow = ({ mode }: TableRow): boolean => mode === 'datanode' || mode === 'computenode';

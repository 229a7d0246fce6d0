import { posix } from 'node:path';
import { valueAfter } from '@/lib/core/commands/processes';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { errorPattern } from '@/lib/core/errors/system-errors';
import type { HostContext } from '@/lib/runs/action';
import { runCheck } from '../remote';
import type { Supervised } from './launcher';
import { ancestorsOf, type TableRow } from './process-table';
import { fieldOf, fromBytes, type ProcessSettings, variableOf } from './settings';

/** How supervisord runs a process and would stop it. */
export interface Supervision extends Supervised {
  /** supervisorctl responds and knows the program. */
  reachable: boolean;
  /** The process that supervisord started: the node itself or its wrapper. */
  child: TableRow;
  stopSignal: string;
  stopWaitSeconds: number;
  /** The stop signal goes to the whole process group. */
  asGroup: boolean;
  /** The SIGKILL after `stopWaitSeconds` does. */
  killAsGroup: boolean;
  /** Why Deck could not read these settings. They are then only supervisord's defaults. */
  unread?: string;
}

/** Where supervisord looks for its configuration when it has no `-c`. */
const DEFAULT_FILES = [
  'supervisord.conf',
  'etc/supervisord.conf',
  '/etc/supervisord.conf',
  '/etc/supervisor/supervisord.conf',
];

function configIn(args: string[]): string | undefined {
  const joined = args.map((arg) => /^(?:--configuration=|-c(?=.))(.+)$/.exec(arg)?.[1]).find(Boolean);
  return valueAfter(args, '-c') ?? valueAfter(args, '--configuration') ?? joined;
}

/** Prints only the stop settings: other lines of the configuration may hold passwords. */
function configCommand(daemon: number, args: string[], program: string): string {
  const given = configIn(args);
  const script = args.find((arg) => arg.endsWith('/supervisord'));
  const beside = script ? [`${posix.dirname(script)}/supervisorctl`] : [];
  return [
    `cd /proc/${daemon}/cwd 2>/dev/null`,
    `c=; for f in ${quoteAll(given ? [given] : DEFAULT_FILES)}; do [ -f "$f" ] && c=$(readlink -f "$f") && break; done`,
    `x=; for f in ${quoteAll(beside)} "$(command -v supervisorctl)"; do [ -x "$f" ] && x=$f && break; done`,
    'echo "CONFIG $c"; echo "CONTROL $x"',
    `[ -n "$c" ] && [ -n "$x" ] && cd "\${c%/*}/" || exit 0`,
    `echo "PID $("$x" -c "$c" pid ${quote(program)} 2>/dev/null </dev/null)"`,
    `grep -hE '^(\\[|stop(signal|waitsecs|asgroup)|killasgroup)' "$c" $(sed -n 's/^files *[=:]//p' "$c" | sed 's/ ;.*//; s/%(here)s/./g') 2>&1; true`,
  ].join('\n');
}

/** Reads the stop settings of a program. In a `[group:x]`, the section is named after the process. */
export function parseStopSettings(output: string, names: string[]) {
  const sections = output.split(/^(?=\[)/m);
  const section = names
    .map((name) => sections.find((text) => text.startsWith(`[program:${name}]`)))
    .find(Boolean);
  const value = (key: string) => new RegExp(`^${key}\\s*[=:]\\s*(\\w+)`, 'm').exec(section ?? '')?.[1];
  const isOn = (key: string) => /^(true|yes|on|1)$/i.test(value(key) ?? '');
  const unread =
    !section &&
    new RegExp(`(?<=^grep: )(?!.*: ${errorPattern('missing', 'is-directory')}).*$`, 'm').exec(output)?.[0];
  return {
    ...(unread && { unread }),
    stopSignal: (value('stopsignal') ?? 'TERM').toUpperCase().replace(/^SIG/, ''),
    stopWaitSeconds: Number(value('stopwaitsecs') ?? 10),
    asGroup: isOn('stopasgroup'),
    killAsGroup: isOn('killasgroup'),
  };
}

/** Returns how supervisord runs a process, or undefined if it does not. */
export async function supervisionOf(
  ctx: HostContext,
  table: TableRow[],
  pid: number,
  settings: ProcessSettings,
): Promise<Supervision | undefined> {
  const chain = [...table.filter((row) => row.pid === pid), ...ancestorsOf(table, pid)];
  const named = chain.findIndex(({ name }) => name === 'supervisord');
  // Started as `python …/supervisord`, it has the interpreter's name.
  const byPython = variableOf(settings, 'SUPERVISOR_ENABLED')
    ? chain.findIndex(({ name }) => /python/.test(name))
    : -1;
  const at = named > 0 ? named : byPython;
  const daemon = chain[at];
  const child = chain[at - 1];
  if (!daemon || !child) return undefined;
  const words = `tr '\\0' '\\n' </proc/${daemon.pid}/cmdline | sed 's/^/ARG /'; tr '\\0' '\\n' </proc/${child.pid}/environ | sed -n 's/^SUPERVISOR_\\(PROCESS\\|GROUP\\)_NAME=/\\1 /p'; true`;
  const about = await runCheck(ctx, `{ ${words}; } 2>/dev/null`, 'inspect supervisord');
  const nameOf = (kind: string) =>
    fieldOf(about, kind) ?? fromBytes(variableOf(settings, `SUPERVISOR_${kind}_NAME`) ?? '');
  const name = nameOf('PROCESS');
  const group = nameOf('GROUP');
  const program = group === name ? name : `${group}:${name}`;
  const args = [...about.matchAll(/^ARG (.*)$/gm)].map(([, arg = '']) => arg);
  const output = await runCheck(ctx, configCommand(daemon.pid, args, program), 'inspect supervisord');
  return {
    kind: 'supervisor',
    program,
    control: [fieldOf(output, 'CONTROL') || 'supervisorctl', '-c', fieldOf(output, 'CONFIG') ?? ''],
    reachable: Number(fieldOf(output, 'PID')) === child.pid,
    child,
    ...parseStopSettings(output, [name, group]),
  };
}

/** True if supervisord has not loaded the program's configuration files as they are now. `reread` only compares. */
export async function hasUnloadedEdits(ctx: HostContext, { control, program }: Supervised): Promise<boolean> {
  const command = `${quoteAll([...control, 'reread'])} 2>&1 </dev/null; true`;
  const lines = (await runCheck(ctx, command, 'ask supervisord')).split('\n');
  const group = groupOf(program);
  return lines.some(
    (line) => [`${group}: changed`, `${group}: disappeared`].includes(line) || line.includes('CANT_REREAD'),
  );
}

/** Returns the name under which supervisord loads a program. */
export const groupOf = (program: string): string => program.replace(/:.*/, '');

/** Returns the supervisorctl command line for a program. */
export const supervisorctl = ({ control, program }: Supervised, verb: string): string =>
  quoteAll([...control, verb, program]);

const statusOf = (ctx: HostContext, program: Supervised): Promise<string> =>
  runCheck(ctx, `${supervisorctl(program, 'status')} 2>&1 </dev/null; true`, 'ask supervisord');

/** True if supervisord is running and knows the program. */
export const knowsProgram = async (ctx: HostContext, program: Supervised): Promise<boolean> =>
  /\s(STOPPED|STARTING|RUNNING|BACKOFF|STOPPING|EXITED|FATAL)\b/.test(await statusOf(ctx, program));

/** True if supervisord is starting the program, or waits to try again. */
export const isRestarting = async (ctx: HostContext, program: Supervised): Promise<boolean> =>
  /\s(STARTING|BACKOFF)\b/.test(await statusOf(ctx, program));

/** Stops or starts a program. Its exit code is unreliable before version 4, so the caller checks the process. */
export async function control(ctx: HostContext, program: Supervised, verb: 'stop' | 'start', root: boolean) {
  const command = supervisorctl(program, verb);
  const options = {
    timeoutMs: ctx.step.timeoutMs,
    signal: ctx.signal,
    root,
    check: false,
    partial: true,
    label: command,
  };
  const { stdout, stderr } = await ctx.conn.exec(`${command} </dev/null`, options);
  ctx.signal.throwIfAborted();
  ctx.log(command);
  const printed = (stdout + stderr).trim();
  if (printed) ctx.log(printed, 'out');
}

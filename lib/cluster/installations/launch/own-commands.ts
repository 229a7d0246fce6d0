import { posix } from 'node:path';
import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { traceShell } from '@/lib/core/commands/trace';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { outputsOf, pathsOf } from '../paths';
import { runCheck } from '../remote';
import type { Inspection } from './inspect';
import { startOutsideSession } from './outside-session';
import { ancestorsOf } from './process-table';
import { programOf } from './programs';
import { fieldOf } from './settings';

type Verb = 'start' | 'stop';

/** How long Deck waits for a command's exit code, in fifths of a second. A wrapper may stay in the foreground. */
const WAITS = 50;

/**
 * Returns a script for standard input. No command line may repeat the command, or its `pkill -f` would match that too.
 * It gets its own process session, so that a cancel does not interrupt a shutdown.
 */
function detached(node: NodeArgs, command: string): string {
  const output = quote(outputsOf(node)[0] ?? '/dev/null');
  return [
    `cd ${quote(pathsOf(node).work)} || exit 1`,
    `o=${output}; [ -w "$o" ] || o=/dev/null; n=$(wc -c <"$o")`,
    `DECK_COMMAND=${quote(command)} setsid /bin/sh -c 'set -- "$DECK_COMMAND"; unset DECK_COMMAND; eval "shift; $1"' </dev/null >>"$o" 2>&1 & p=$!`,
    `i=0; while [ $i -lt ${WAITS} ] && kill -0 $p 2>/dev/null; do sleep 0.2; i=$((i + 1)); done`,
    'kill -0 $p 2>/dev/null || { wait $p; echo "EXIT $?"; }',
    `tail -c +$((n + 1)) "$o" | tail -n 20 | sed 's/^/| /'`,
  ].join('\n');
}

/** Returns a command as plans and logs show it. */
export function shownCommand(node: NodeArgs, commands: LaunchCommands, verb: Verb): string {
  traceShell({ userCommand: commands[verb] });
  return `cd ${quote(pathsOf(node).work)} && ${commands.root ? 'sudo ' : ''}sh -c ${quote(commands[verb])}`;
}

/** What a command did within ten seconds. */
export interface CommandResult {
  /** Absent if it is still running. */
  exitCode?: number;
  output: string;
}

/** Runs an administrator's start or stop command. The caller checks its effect on the process. */
export async function runOwnCommand(
  ctx: HostContext,
  node: NodeArgs,
  commands: LaunchCommands,
  verb: Verb,
  canRoot: boolean,
): Promise<CommandResult> {
  const options = {
    timeoutMs: 30_000,
    signal: ctx.signal,
    label: `${verb} ${node.alias}`,
    keepEnvironment: true,
  };
  // Created as the DolphinDB user, so that the file never belongs to root.
  await ctx.conn.exec(`: >>${quote(outputsOf(node)[0] ?? '/dev/null')}`, { ...options, check: false });
  ctx.log(shownCommand(node, commands, verb));
  const run = { ...options, root: commands.root, stdin: `{\n${detached(node, commands[verb])}\n}\n` };
  const stdout =
    verb === 'start'
      ? await startOutsideSession(ctx, node, '/bin/sh -s', { ...run, canRoot })
      : (await ctx.conn.exec('/bin/sh -s', run)).stdout;
  const output = [...stdout.matchAll(/^\| (.*)$/gm)].map(([, line]) => line).join('\n');
  if (output) ctx.log(output, 'out');
  const exit = fieldOf(stdout, 'EXIT');
  return { ...(exit && { exitCode: Number(exit) }), output };
}

/** Returns the error for a command that did not have its effect. */
export function commandFailed(node: NodeArgs, verb: Verb, { exitCode, output }: CommandResult): AppError {
  const zh = verb === 'start' ? '启动' : '停止';
  return new AppError('LAUNCH-COMMAND-FAILED', {
    en: `The ${verb} command that was entered for ${node.alias} on ${node.address} did not ${verb} the node.`,
    zh: `为 ${node.address} 上的 ${node.alias} 设置的${zh}命令未能${zh}该节点。`,
    seen: [exitCode === undefined ? '' : `exit ${exitCode}`, output].filter(Boolean).join('\n'),
    remedy: {
      en: 'Correct the command on the Maintenance → Services page, under “Start and stop commands”. Then resume the run.',
      zh: '请在“运维 → 系统服务”页的“启停命令”中更正该命令，再继续执行任务。',
      targets: ['operation launch-commands'],
    },
  });
}

/** Supervisors that run in their service's directory, and signal only the process that they started. */
const CONTROLS: Record<string, [program: string, up: string, down: string]> = {
  runsv: ['sv', 'up', 'down'],
  's6-supervise': ['s6-svc', '-u', '-d'],
  supervise: ['svc', '-u', '-d'],
};

/** Proposes commands for a node whose parent is a well-known supervisor. An administrator still has to confirm them. */
export async function proposeCommands(
  ctx: HostContext,
  found: Inspection,
): Promise<LaunchCommands | undefined> {
  // With a script in between, the supervisor's signal would not reach the node.
  const [parent] = ancestorsOf(found.table, found.pid);
  const control = parent && CONTROLS[programOf(parent)];
  if (!parent || !control) return undefined;
  const command = `echo "DIR $(readlink /proc/${parent.pid}/cwd)"; stat -c 'UID %u' /proc/${parent.pid}; true`;
  const output = await runCheck(ctx, command, 'inspect the supervisor');
  const dir = fieldOf(output, 'DIR');
  if (!dir) return undefined;
  const [name, up, down] = control;
  const program = parent.exe ? posix.join(posix.dirname(parent.exe), name) : name;
  return {
    start: quoteAll([program, up, dir]),
    stop: quoteAll([program, down, dir]),
    root: fieldOf(output, 'UID') === '0',
  };
}

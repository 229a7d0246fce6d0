import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { awaitStopCommand, pollNodes, stopOf } from '../process/node-progress';
import { processOf } from '../process/processes';
import { terminate } from '../process/terminate';
import { poll } from '../wait';
import { oneAtATime } from './host-mutex';
import { aliveCommand, type Inspection, inspectProcess, viewHost } from './inspect';
import { commandFailed, runOwnCommand } from './own-commands';
import { decisionOn, saveLaunch } from './records';
import { stopBlockers } from './stop-findings';
import { control } from './supervisor';
import { disarm, removeOverride, stopUnit, unitFacts } from './units';

export function restartedError(node: NodeArgs, pid: number): AppError {
  return new AppError('STOP-RESTARTED', {
    en: `${node.alias} on ${node.address} stopped, but something started it again as process ${pid}.`,
    zh: `${node.address} 上的 ${node.alias} 已停止，但又被重新启动（进程 ${pid}）。`,
    remedy: {
      en: 'Pause the watchdog or timer that restarts the node, then resume the run.',
      zh: '请先暂停负责拉起该节点的守护脚本或定时器，再继续执行。',
    },
  });
}

/** Returns true once the process has exited, false if its shutdown has stalled. */
async function waitForExit(
  ctx: HostContext,
  node: NodeArgs,
  process: ServerProcess,
  withinMs = Infinity,
): Promise<boolean> {
  const gone = await pollNodes(ctx, { ...stopOf(node, process.pid), withinMs }, async () => {
    // It may have closed its port, and still be writing its files.
    if (await isAlive(ctx, process.pid)) return undefined;
    const now = await processOf(ctx, node);
    // /proc may hide it from everyone but root.
    return now?.pid === process.pid ? undefined : true;
  });
  return gone === true;
}

export async function isAlive(ctx: HostContext, pid: number): Promise<boolean> {
  const options = { timeoutMs: 20_000, signal: ctx.signal, readOnly: true };
  return (await ctx.conn.exec(aliveCommand(pid), options)).stdout !== '';
}

async function signalAndWait(ctx: HostContext, node: NodeArgs, process: ServerProcess): Promise<boolean> {
  await terminate(ctx, [process]);
  ctx.log(`kill -s TERM ${process.pid}`);
  return waitForExit(ctx, node, process);
}

async function requireNoSuccessor(ctx: HostContext, node: NodeArgs): Promise<true> {
  const again = await processOf(ctx, node);
  if (again) throw restartedError(node, again.pid);
  return true;
}

/** How long a shell that stays busy after the node's exit is watched. Watchdog loops pause for a few seconds. */
const PAUSE_MS = 20_000;

/** A loop that was typed at a prompt cannot be seen in advance. Returns true once the node's shell has exited or is idle. */
async function staysDown(ctx: HostContext, node: NodeArgs, { shells: [shell] }: Inspection): Promise<true> {
  if (!shell) return requireNoSuccessor(ctx, node);
  await poll(ctx, performance.now() + PAUSE_MS, async () => {
    const { table } = await viewHost(ctx, node);
    await requireNoSuccessor(ctx, node);
    return table.some(({ parent, mode }) => parent === shell.pid && !mode) ? undefined : true;
  });
  return true;
}

/** A command that fails may still have sent its signal, as `sv -w` does when a shutdown takes long. */
async function stopByCommand(
  ctx: HostContext,
  node: NodeArgs,
  process: ServerProcess,
  commands: LaunchCommands,
) {
  const result = await runOwnCommand(ctx, node, commands, 'stop', false);
  if (!result.exitCode) return waitForExit(ctx, node, process);
  if (await waitForExit(ctx, node, process, 5000)) return true;
  throw commandFailed(node, 'stop', result);
}

/** systemd's own stop would run ExecStop and kill the cgroup, so it is disabled while this one process exits. */
async function stopInUnit(ctx: HostContext, node: NodeArgs, process: ServerProcess, found: Inspection) {
  const { unit, shells } = found;
  if (!unit) return false;
  const loop = shells.some(({ pid, does }) => pid === unit.mainPid && /^(restarts|unread)$/.test(does));
  const stopsUnit = !unit.loaded || (unit.launches && !unit.shared);
  if (stopsUnit && unit.gentle && unit.mainPid === process.pid) {
    await stopUnit(ctx, unit, false);
    return waitForExit(ctx, node, process);
  }
  await disarm(ctx, node, unit);
  ctx.log({
    en: `Deck temporarily changes the systemd unit ${unit.unit} so that systemd does not kill or restart any process while ${node.alias} shuts down. The change sets KillMode=process and disables ExecStop and Restart`,
    zh: `Deck 临时调整 systemd 服务 ${unit.unit}，避免 systemd 在 ${node.alias} 关闭期间终止或重启任何进程（KillMode=process，停用 ExecStop 和 Restart）`,
  });
  if (stopsUnit && loop) await stopUnit(ctx, unit, true);
  // The override stays if the process is still shutting down. The next start removes it.
  if (!(await signalAndWait(ctx, node, process))) return false;
  if (stopsUnit && !loop) await stopUnit(ctx, unit, true);
  // A wrapper may exit just after the process, and systemd must see that under the override too.
  else if (!stopsUnit)
    await poll(ctx, performance.now() + 2000, async () =>
      (await unitFacts(ctx, unit)).mainPid ? undefined : true,
    );
  await removeOverride(ctx, unit);
  return true;
}

/**
 * Records how a controller or agent runs, then stops only that process. Returns false if it is still running when
 * the step times out. Throws a blocking finding's rule as the error code, or STOP-RESTARTED.
 */
export function stopProcess(ctx: HostContext, node: NodeArgs, process: ServerProcess): Promise<boolean> {
  return oneAtATime(node, async () => {
    const found = await inspectProcess(ctx, node, process);
    if (!found) return true;
    const decision = await decisionOn(ctx, node);
    const [blocker] = stopBlockers(node, found, [], decision);
    if (blocker) throw refusalOf([blocker]);
    await saveLaunch(ctx, node, found);
    if (decision.commands)
      return (await stopByCommand(ctx, node, process, decision.commands)) && requireNoSuccessor(ctx, node);
    if (found.unit?.endsWithProcess) return stopInUnit(ctx, node, process, found);
    if (!found.supervision) return (await signalAndWait(ctx, node, process)) && staysDown(ctx, node, found);
    const { supervision, root } = found;
    const command = (patient: HostContext): Promise<void> => control(patient, supervision, 'stop', root);
    if (!(await awaitStopCommand(ctx, stopOf(node, process.pid), command))) return false;
    // supervisord signals only the wrapper if there is one, and a second signal could interrupt a shutdown.
    const signalled = supervision.child.pid === process.pid || supervision.asGroup;
    return signalled ? waitForExit(ctx, node, process) : signalAndWait(ctx, node, process);
  });
}

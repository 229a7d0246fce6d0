// Completes every stop step: the node's port must be closed, and its launcher must not start it again.
import { oneAtATime } from '@/lib/cluster/installations/launch/host-mutex';
import { type Remnant, remnantsOn } from '@/lib/cluster/installations/launch/remnants';
import { pendingRestart } from '@/lib/cluster/installations/launch/restarts';
import { isAlive } from '@/lib/cluster/installations/launch/stop';
import { disarm, removeOverride, stopUnit } from '@/lib/cluster/installations/launch/units';
import { pollNodes, stopOf } from '@/lib/cluster/installations/process/node-progress';
import { stillRunning, terminate } from '@/lib/cluster/installations/process/terminate';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { afresh } from '@/lib/core/async/answers';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import type { RoundArgs } from './args';
import { nodesStillToStop, runningOf } from './running';

async function remnantsOf(ctx: ActionContext, nodes: NodeArgs[], mustBeDown = true): Promise<Remnant[]> {
  const hosts = [...groupBy(nodes, ({ hostId }) => hostId)];
  return (
    await Promise.all(hosts.map(async ([id, own]) => remnantsOn(await hostOf(ctx, id), own, mustBeDown)))
  ).flat();
}

async function pendingRestarts(ctx: ActionContext, nodes: NodeArgs[]): Promise<(() => Promise<void>)[]> {
  const halts = nodes.map(async (node) => {
    const halt = await pendingRestart(await hostOf(ctx, node.hostId), node);
    return halt ? [() => oneAtATime(node, halt)] : [];
  });
  return (await Promise.all(halts)).flat();
}

/** The `check` of a stop step. */
export async function checkStopped(
  ctx: ActionContext,
  nodes: NodeArgs[],
  round?: RoundArgs,
): Promise<'done' | 'needed'> {
  if ((await nodesStillToStop(ctx, nodes, round)).length > 0) return 'needed';
  const restarted = round ? (await runningOf(ctx, nodes)).map(({ node }) => node) : [];
  const down = nodes.filter((node) => !restarted.includes(node));
  const left = [...(await remnantsOf(ctx, down)), ...(await pendingRestarts(ctx, down))];
  // A node may have come back during these checks.
  return left.length > 0 || (await afresh(() => nodesStillToStop(ctx, nodes, round))).length > 0
    ? 'needed'
    : 'done';
}

function notStopped({ node, unit, seen }: Remnant): AppError {
  return new AppError('STOP-UNIDENTIFIED', {
    en: `${node.alias} on ${node.address} may still be running: a process ${unit ? `runs in ${unit.unit}` : `listens on port ${node.port}`}. Deck cannot confirm that it is this node, and has left it alone.`,
    zh: `${node.address} 上的 ${node.alias} 可能仍在运行：${unit ? `${unit.unit} 中仍有进程` : `仍有进程在监听端口 ${node.port}`}。Deck 无法确认它就是该节点，因此未停止它。`,
    seen,
    remedy: {
      en: `Check that process on the host, and stop it with ${unit ? `“systemctl stop ${unit.unit}”` : 'SIGTERM'}. ${unit ? '' : 'If it belongs to another cluster, take that cluster over instead. '}Then resume the run.`,
      zh: `请在主机上核实该进程，并用${unit ? `“systemctl stop ${unit.unit}”` : ' SIGTERM '}将其停止。${unit ? '' : '若它属于其他集群，请改为接管该集群。'}然后继续执行任务。`,
    },
  });
}

async function stopOwn(ctx: HostContext, { node, unit, process, seen }: Remnant): Promise<void> {
  ctx.log({
    en: `the service of ${node.alias} is still active, so Deck stops it (${seen})`,
    zh: `${node.alias} 的系统服务仍在运行，Deck 将其停止（${seen}）`,
  });
  if (unit && !unit.gentle) await disarm(ctx, node, unit);
  if (unit) await stopUnit(ctx, unit, !process);
  if (process) {
    if (process.pid !== unit?.mainPid) await terminate(ctx, [process]);
    const gone = await pollNodes(ctx, stopOf(node, process.pid), async () =>
      (await isAlive(ctx, process.pid)) ? undefined : true,
    );
    if (!gone) throw stillRunning(node, process.pid, seen);
    if (unit) await stopUnit(ctx, unit, true);
  }
  if (unit && !unit.gentle) await removeOverride(ctx, unit);
}

/** Stops what the nodes' own launchers still run. Throws STOP-UNIDENTIFIED if anything else may be one of the nodes. */
export async function finishStop(ctx: ActionContext, nodes: NodeArgs[]): Promise<void> {
  for (const halt of await pendingRestarts(ctx, nodes)) await halt();
  // Twice, because a process that starts or exits during a scan is not recognised in it.
  for (let pass = 0; pass < 2; pass++) {
    const found = await remnantsOf(ctx, nodes);
    if (found.length === 0) return;
    for (const remnant of found.filter(({ own }) => own))
      await oneAtATime(remnant.node, async () => stopOwn(await hostOf(ctx, remnant.node.hostId), remnant));
  }
  const [left] = await remnantsOf(ctx, nodes, false);
  if (left) throw notStopped(left);
}

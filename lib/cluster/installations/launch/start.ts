import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { launchedRoleOf } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';
import { pathsOf, startScriptOf } from '../paths';
import { portOwners, processOf } from '../process/processes';
import { unitName } from '../process/systemd-unit';
import { poll } from '../wait';
import { requireGuardPasses, syncGuards } from './guard';
import { oneAtATime } from './host-mutex';
import { type HostView, viewHost } from './inspect';
import { mustStayActive, serversIn, type UnitFacts } from './launcher';
import { startOutsideSession } from './outside-session';
import { commandFailed, runOwnCommand } from './own-commands';
import { updatePidFiles } from './pid-files';
import { membersOf } from './process-table';
import { inspectNode, ownRecord, type Template, templateFor } from './records';
import { withoutConsole } from './replay';
import { DEFAULT_START } from './settings';
import { methodOf } from './start-methods';
import { startFromRecord } from './start-record';
import { type Route, routeFor } from './start-route';
import { launchStore } from './store';
import { control } from './supervisor';
import { disarm, onManager, override, removeOverride, startUnit, stopUnit, unitFacts } from './units';
import { launcherName } from './unknown-launchers';

/** How long a unit has to start a node. Scripts often sleep between the controller and the agent. */
const UNIT_START_MS = 60_000;

/**
 * Returns the command that starts a controller or agent with the login's defaults. It gets its own session, because
 * cancelling a command kills its process group.
 */
export function defaultStartCommand(node: NodeArgs): string {
  const { work, programs } = pathsOf(node);
  const command = node.start?.script ? undefined : node.start?.command;
  if (!command) return shell`cd ${work} && setsid sh ${startScriptOf(launchedRoleOf(node))}`;
  return shell`cd ${work} && LD_LIBRARY_PATH=${programs} setsid nohup ${withoutConsole(command)} >> ${launchedRoleOf(node)}.nohup 2>&1 </dev/null &`;
}

async function startWithDefaults(ctx: HostContext, node: NodeArgs, canRoot: boolean): Promise<void> {
  const command = defaultStartCommand(node);
  const options = {
    timeoutMs: 10_000,
    signal: ctx.signal,
    label: `start ${node.alias}`,
    canRoot,
    keepEnvironment: true,
  };
  await startOutsideSession(
    ctx,
    node,
    `export ${DEFAULT_START}=1\n{ ${command}\n} </dev/null >/dev/null 2>&1`,
    options,
  );
  ctx.log(command);
}

/** Waits until a unit has started the node, or has given up. */
function awaitProcess(ctx: HostContext, node: NodeArgs, unit: UnitFacts, ms: number) {
  let idle = 0;
  return poll(ctx, performance.now() + ms, async () => {
    const process = await processOf(ctx, node);
    if (process) return process;
    const { active, mainPid } = await unitFacts(ctx, unit);
    // An edited unit may have started a server that will never be identified as the node.
    if (mainPid && (await portOwners(ctx, [node.port])).some(({ pid }) => pid === mainPid))
      return (await processOf(ctx, node)) ?? null;
    idle = /^(failed|inactive)$/.test(active) ? idle + 1 : 0;
    return idle > 5 ? null : undefined;
  });
}

async function startByUnit(ctx: HostContext, node: NodeArgs, { unit, view }: Route & { by: 'unit' }) {
  const idle = /^(failed|inactive)$/.test(unit.active);
  const leftovers = membersOf(view.table, unit).some(({ mode }) => mode);
  // A restart job neither stops the units that are bound to this one, nor deletes a transient unit.
  const restarts = !idle && mustStayActive(view.table, unit);
  if (!idle && !restarts) {
    // It is still "active" without its process, as with RemainAfterExit, so a start alone would do nothing.
    await disarm(ctx, node, unit);
    await stopUnit(ctx, unit, true);
  }
  // With data nodes left in the cgroup, systemd cannot guess the main process of a forking unit, and would not restart it after a crash.
  const needsPid = leftovers && unit.type === 'forking' && !unit.pidFile;
  const pidFile = `${unit.uid === undefined ? '/run' : `/run/user/${unit.uid}`}/deck-${unit.unit}.pid`;
  // If the start fails, systemd must not kill the data nodes either.
  const guarded = restarts || (leftovers && !unit.gentle);
  const settings = [
    'KillMode=process',
    'ExecStop=',
    ...(restarts && unit.postKills ? ['ExecStopPost='] : []),
    ...(needsPid ? [`PIDFile=${pidFile}`, 'UnsetEnvironment=PIDFILE'] : []),
  ];
  await (guarded ? override(ctx, unit, settings) : removeOverride(ctx, unit));
  await startUnit(ctx, unit, restarts);
  const process = await awaitProcess(ctx, node, unit, UNIT_START_MS);
  if (!guarded) return;
  if (!process) await stopUnit(ctx, unit, true);
  else if (needsPid) await onManager(ctx, unit, `echo ${process.pid} > ${quote(pidFile)}`);
  await poll(ctx, performance.now() + UNIT_START_MS, async () =>
    (await unitFacts(ctx, unit)).active === 'activating' ? undefined : true,
  );
  if (needsPid) await onManager(ctx, unit, `rm -f ${quote(pidFile)}`);
  await removeOverride(ctx, unit);
}

/** A unit that runs several nodes may have just been started for one of the others, and then starts this one too. */
async function joinUnit(
  ctx: HostContext,
  node: NodeArgs,
  route: Route & { by: 'join' },
  template?: Template,
) {
  const { unit, view } = route;
  const restarted =
    unit.startedAt !== template?.record.unitStartedAt && serversIn(view.table, unit).length > 0;
  const left = UNIT_START_MS - (view.uptime - unit.startedAt) * 1000;
  if (restarted && left > 0 && (await awaitProcess(ctx, node, unit, Math.min(left, UNIT_START_MS)))) return;
  await removeOverride(ctx, unit);
  await (template
    ? startFromRecord(ctx, node, template, { root: view.root, cgroup: unit.cgroup })
    : startWithDefaults(ctx, node, view.root));
}

function otherUser(node: NodeArgs, now: string, before: string): AppError {
  return new AppError('LAUNCH-COMMAND-USER', {
    en: `The start command started ${node.alias} as user ${now}, but the node ran as ${before} before. User ${before} may not be able to use the files that it writes now.`,
    zh: `启动命令以用户 ${now} 启动了 ${node.alias}，而该节点此前以 ${before} 运行。${before} 可能无法使用节点现在写入的文件。`,
    remedy: {
      en: 'If you meant to change the user, resume the run. Otherwise stop the node, correct the command on the Maintenance → Services page, and give the node’s files back to the earlier user with chown.',
      zh: '若确实要更换用户，请继续执行任务。否则请停止该节点，在“运维 → 系统服务”页更正命令，并用 chown 将节点的文件改回原用户。',
      targets: ['page services'],
    },
  });
}

async function startByCommand(ctx: HostContext, node: NodeArgs, commands: LaunchCommands, root: boolean) {
  const result = await runOwnCommand(ctx, node, commands, 'start', root);
  // A supervisor may start the node some time after its command has returned.
  const until = performance.now() + (result.exitCode ? 2000 : UNIT_START_MS);
  const process = await poll(ctx, until, () => processOf(ctx, node));
  if (!process) throw commandFailed(node, 'start', result);
  const before = (await ownRecord(ctx, node))?.settings.user;
  if (process.user === 'root' && before && before !== 'root') throw otherUser(node, process.user, before);
}

async function startBy(ctx: HostContext, node: NodeArgs, route: Route, view: HostView, template?: Template) {
  if (route.by === 'commands') return startByCommand(ctx, node, route.commands, view.root);
  if (route.by === 'unit') return startByUnit(ctx, node, route);
  if (route.by === 'supervisor') return control(ctx, route.program, 'start', view.root);
  // A unit started for another node on this host may have already started this one.
  if (route.by === 'join')
    return (await processOf(ctx, node)) ? undefined : joinUnit(ctx, node, route, template);
  return route.by === 'record'
    ? startFromRecord(ctx, node, route.template, view)
    : startWithDefaults(ctx, node, view.root);
}

/** Call it once the started node responds, with its pid. */
export type ConfirmStart = (pid: number) => Promise<void>;

/**
 * Starts a controller or agent with an administrator's command, or the way it last ran: through its unit or
 * supervisord, or with its recorded settings. Does not wait until it is ready.
 */
export function startProcess(ctx: HostContext, node: NodeArgs): Promise<ConfirmStart> {
  return oneAtATime(node, async () => {
    const [template, view] = await Promise.all([templateFor(ctx, node), viewHost(ctx, node)]);
    const route = await routeFor(ctx, node, template, view);
    const byOwnUnit = route.by === 'unit' && route.unit.unit === unitName(node);
    if (view.root && (byOwnUnit || view.unitFiles.includes(unitName(node)))) await syncGuards(ctx, [node]);
    if (byOwnUnit) await requireGuardPasses(ctx, node);
    await startBy(ctx, node, route, view, template);
    return async (pid) => {
      const record = await ownRecord(ctx, node);
      if (!record) return;
      const pidFiles = record.pidFiles && { ...record.pidFiles, pid };
      if (record.pidFiles) await updatePidFiles(ctx, record.pidFiles, pid, view.root);
      const found = route.by === 'commands' && (await inspectNode(ctx, node));
      const methods = [methodOf(route), ...(found ? [`${methodOf(route)} ${launcherName(found)}`] : [])];
      const proven = [...new Set([...(record.proven ?? []), ...methods])];
      await launchStore().save(ctx.clusterId, { ...record, proven, ...(pidFiles && { pidFiles }) });
    };
  });
}

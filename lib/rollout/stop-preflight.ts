import type { NodeArgs } from '@/lib/clusters/node';
import type { Finding } from '@/lib/finding';
import { groupBy } from '@/lib/group-by';
import { notInheritedCommand, notInheritedFindings } from '@/lib/installations/launch/inherited';
import { type Inspection, otherStarter } from '@/lib/installations/launch/inspect';
import { ancestorsOf } from '@/lib/installations/launch/process-table';
import { inspectNode } from '@/lib/installations/launch/records';
import {
  hiddenProcess,
  notHeld,
  stopBlockers,
  stopNotes,
  unloadedEdits,
} from '@/lib/installations/launch/stop-findings';
import { launchStore } from '@/lib/installations/launch/store';
import { groupOf, hasUnloadedEdits } from '@/lib/installations/launch/supervisor';
import { offsetCommand, parseOffsets, timeZoneFindings } from '@/lib/installations/launch/time-zones';
import { parseWatchdogs, watchdogFindings, watchdogsCommand } from '@/lib/installations/launch/watchdogs';
import { serviceOf } from '@/lib/installations/process/compose';
import { answers } from '@/lib/installations/process/node-watch';
import { processOf } from '@/lib/installations/process/processes';
import { unitName } from '@/lib/installations/process/systemd-unit';
import { hostOf, runCheck } from '@/lib/installations/remote';
import type { PreflightContext } from '@/lib/runs/action';
import { effectsOf } from '@/lib/runs/registry';
import type { StopNodesArgs } from './args';
import { type Running, runningOf } from './running';

const stepsBefore = ({ plan, step }: PreflightContext) => {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return steps.slice(
    0,
    Math.max(
      0,
      steps.findIndex(({ key }) => key === step.key),
    ),
  );
};

/** Returns the nodes that the plan has stopped, and not started again, before this step. */
function stoppedBefore(ctx: PreflightContext): string[] {
  const stopped = new Set<string>();
  for (const { stops, starts } of stepsBefore(ctx).map(effectsOf)) {
    for (const alias of stops) stopped.add(alias);
    for (const alias of starts) stopped.delete(alias);
  }
  return [...stopped];
}

/** Compares the time zones of all nodes, once per plan. A host that does not respond is left out. */
async function clusterTimeZones(ctx: PreflightContext): Promise<Finding[]> {
  // It is only a warning, so a run that has started does not check again.
  if (ctx.runId || stepsBefore(ctx).some((step) => effectsOf(step).stops.length > 0)) return [];
  const nodes = (await launchStore().nodes(ctx.clusterId)).filter(({ project }) => !project);
  const touched = new Set(ctx.plan.stages.flatMap(({ steps }) => steps.map(({ hostId }) => hostId)));
  const hosts = [...groupBy(nodes, ({ hostId }) => hostId)];
  const read = async (hostId: string, own: NodeArgs[]) => {
    const running = await runningOf(ctx, own);
    const command = [...running.map(({ process }) => offsetCommand(process.pid)), 'true'].join('\n');
    const offsets = parseOffsets(await runCheck(await hostOf(ctx, hostId), command, 'read time zones'));
    return running.map(({ node, process }) => ({ alias: node.alias, offset: offsets[process.pid] }));
  };
  // A review must not wait for a dead host that the plan does not need.
  const patience = (hostId: string) =>
    new Promise<[]>((resolve) => setTimeout(resolve, touched.has(hostId) ? 10_000 : 3000, []).unref());
  const zones = await Promise.all(
    hosts.map(([id, own]) => Promise.race([read(id, own).catch(() => []), patience(id)])),
  );
  return timeZoneFindings(zones.flat());
}

/** Returns the notes and warnings about a node's launcher. None of them blocks the run. */
async function launcherNotes(ctx: PreflightContext, node: NodeArgs, found: Inspection): Promise<Finding[]> {
  const { supervision } = found;
  const holds = stepsBefore(ctx).some((step) => effectsOf(step).holds);
  const starter = holds && otherStarter(found, unitName(node));
  const edited =
    !ctx.runId &&
    supervision?.reachable &&
    (await hasUnloadedEdits(await hostOf(ctx, node.hostId), supervision));
  return [
    // The usual note would quote a stopwaitsecs that is not in effect.
    ...(edited ? [unloadedEdits(node, groupOf(supervision.program))] : stopNotes(node, found)),
    ...(starter ? [notHeld(node, starter)] : []),
  ];
}

/** Checks that a controller or agent can be stopped without taking anything else down, and will stay stopped. */
export async function stopProcessPreflight(ctx: PreflightContext, node: NodeArgs): Promise<Finding[]> {
  if (serviceOf(node)) return [];
  const remote = await hostOf(ctx, node.hostId);
  const found = await inspectNode(remote, node);
  if (!found && (await answers(node))) return [hiddenProcess(node)];
  const services = [found?.unit?.launches && found.unit.unit, found?.supervision?.program].flatMap(
    (name) => name || [],
  );
  // A loop among the process's parents is checked with its launcher.
  const parents = found ? ancestorsOf(found.table, found.pid).map(({ pid }) => pid) : [];
  const watchdogs = parseWatchdogs(
    await runCheck(remote, watchdogsCommand(node, services), 'check cron jobs'),
  );
  return [
    ...(found
      ? [...stopBlockers(node, found, stoppedBefore(ctx)), ...(await launcherNotes(ctx, node, found))]
      : []),
    ...watchdogFindings(
      node,
      watchdogs.filter(({ pid }) => !parents.includes(pid ?? 0)),
    ),
    ...(await clusterTimeZones(ctx)),
  ];
}

/** An agent that was restarted without its wrapper has lost variables that its older nodes still have. */
async function notInherited(ctx: PreflightContext, running: Running[]): Promise<Finding[]> {
  if (ctx.runId) return [];
  const installations = groupBy(running, ({ node }) => `${node.hostId} ${node.dir}`);
  const found = [...installations.values()].map(async (own) => {
    const at = own[0]?.node;
    if (!at || at.project) return [];
    const remote = await hostOf(ctx, at.hostId);
    const agent = await processOf(remote, { ...at, role: 'agent' });
    // A node started by the current agent has all the variables that the agent passes on.
    const older = own.filter(({ process }) => agent && Number(process.startedAt) < Number(agent.startedAt));
    if (!agent || older.length === 0) return [];
    const command = older.map(({ process }) => notInheritedCommand(process.pid, agent.pid)).join('\n');
    const output = await runCheck(remote, command, 'compare environments');
    return older.flatMap(({ node, process }) => notInheritedFindings(node, process.pid, output));
  });
  return (await Promise.all(found)).flat();
}

/** Checks that Deck can see the processes of running data and compute nodes. Otherwise it would take them for stopped. */
export async function stopNodesPreflight(
  ctx: PreflightContext,
  { nodes, again }: StopNodesArgs,
): Promise<Finding[]> {
  if (again) return [];
  const running = await runningOf(ctx, nodes);
  const unseen = nodes.filter(({ alias }) => !running.some(({ node }) => node.alias === alias));
  const hidden = await Promise.all(
    unseen.map(async (node) => ((await answers(node)) ? [hiddenProcess(node)] : [])),
  );
  return [...hidden.flat(), ...(await notInherited(ctx, running)), ...(await clusterTimeZones(ctx))];
}

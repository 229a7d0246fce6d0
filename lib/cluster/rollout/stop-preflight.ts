import { bystanderFindings, bystandersOf } from '@/lib/cluster/installations/launch/bystanders';
import {
  notInheritedCommand,
  notInheritedFindings,
  schedulingFindings,
} from '@/lib/cluster/installations/launch/inherited';
import type { Inspection } from '@/lib/cluster/installations/launch/inspect';
import type { Job } from '@/lib/cluster/installations/launch/job-scan';
import { decisionOn, inspectNode, ownRecord } from '@/lib/cluster/installations/launch/records';
import { parseScheduling, schedulingCommand } from '@/lib/cluster/installations/launch/scheduling';
import { staleCommandFindings } from '@/lib/cluster/installations/launch/start-methods';
import {
  hiddenProcess,
  notHeld,
  otherPaths,
  stopBlockers,
  stopNotes,
} from '@/lib/cluster/installations/launch/stop-findings';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { groupOf, hasUnloadedEdits } from '@/lib/cluster/installations/launch/supervisor';
import { groupKillFindings, unloadedEdits } from '@/lib/cluster/installations/launch/supervisor-findings';
import { launcherName } from '@/lib/cluster/installations/launch/unknown-launchers';
import { scanJobs, starterAtBoot, watchdogFindings } from '@/lib/cluster/installations/launch/watchdogs';
import { oneOfEach } from '@/lib/cluster/installations/paths';
import { serviceOf } from '@/lib/cluster/installations/process/compose';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import { isRole } from '@/lib/cluster/installations/process/process-scan';
import { portOwners, processesOf, processOf } from '@/lib/cluster/installations/process/processes';
import type { Running } from '@/lib/cluster/installations/process/running-nodes';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import type { LaunchDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { afresh } from '@/lib/core/async/answers';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import type { PreflightContext } from '@/lib/runs/action';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { StopNodesArgs } from './args';
import { nodesOfSteps, stepsBefore, stoppedBy } from './plan-position';
import { runningOf } from './running';
import { nextStartFindings } from './start-preflight';
import { timeZonePreflight } from './zone-preflight';

/**
 * Reports a node that responds although no process was identified as it. It may only have been restarted since, so
 * one socket must stay open from before a second scan until after a second response.
 */
async function unidentified(ctx: PreflightContext, node: NodeArgs): Promise<Finding[]> {
  if (!(await answers(node))) return [];
  const remote = await hostOf(ctx, node.hostId);
  const [before] = await afresh(() => portOwners(remote, [node.port]));
  if ((await afresh(() => processOf(remote, node))) || !(await answers(node))) return [];
  const [owner] = await afresh(() => portOwners(remote, [node.port]));
  if (owner?.inode !== before?.inode) return [];
  return [owner?.pid ? otherPaths(node, owner.pid) : hiddenProcess(node)];
}

/** Returns the notes and warnings about a node's launcher. None of them blocks the run. */
async function launcherNotes(
  ctx: PreflightContext,
  node: NodeArgs,
  found: Inspection,
  jobs: Job[],
  { commands }: LaunchDecision,
): Promise<Finding[]> {
  const supervision = commands ? undefined : found.supervision;
  const holds = stepsBefore(ctx).some((step) => effectsOf(step).holds);
  // Maintenance needs no warning, because it also disables whatever else starts the node at boot.
  const starter =
    holds && ctx.plan.kind !== 'maintenance-enter' && starterAtBoot(found, jobs, unitName(node));
  const edited =
    supervision?.reachable && (await hasUnloadedEdits(await hostOf(ctx, node.hostId), supervision));
  return [
    // The usual note would quote a stopwaitsecs that is not in effect.
    ...(edited ? [unloadedEdits(node, groupOf(supervision.program))] : stopNotes(node, found, commands)),
    ...(supervision ? groupKillFindings(node, found, stoppedBy(stepsBefore(ctx))) : []),
    ...(starter ? [notHeld(node, starter)] : []),
    ...(await nextStartFindings(ctx, node, found)),
  ];
}

/** Reports the processes that use the installations of these nodes without being nodes of the cluster. */
async function bystanderPreflight(ctx: PreflightContext, nodes: NodeArgs[]): Promise<Finding[]> {
  const steps = planSteps(ctx.plan);
  const acting = steps.filter((step) => [...effectsOf(step).stops, ...effectsOf(step).starts].length > 0);
  const known = [...(await launchStore().nodes(ctx.clusterId)), ...nodesOfSteps(acting)];
  const found = oneOfEach(nodes.filter(({ project }) => !project)).map(async (at) => {
    const here = steps.filter(({ hostId }) => hostId === at.hostId);
    const use = {
      replacesBinaries: here.some((step) => effectsOf(step).replaces.includes(at.dir)),
      holds: here.some((step) => effectsOf(step).holds && step.args.dir === at.dir),
    };
    // A run that has started needs only the blockers.
    if (ctx.runId && !use.replacesBinaries && !use.holds) return [];
    const own = known.filter(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);
    return bystanderFindings(at, await bystandersOf(await hostOf(ctx, at.hostId), at, own), use);
  });
  return (await Promise.all(found)).flat();
}

/** Checks that a controller or agent can be stopped without taking anything else down, and will stay stopped. */
export async function stopProcessPreflight(ctx: PreflightContext, node: NodeArgs): Promise<Finding[]> {
  if (serviceOf(node)) return [];
  const remote = await hostOf(ctx, node.hostId);
  const found = await inspectNode(remote, node);
  const hidden = found ? [] : await unidentified(ctx, node);
  if (hidden.length > 0) return [...hidden, ...(await bystanderPreflight(ctx, [node]))];
  const decision = await decisionOn(ctx, node);
  const { jobs, notes: unread } = await scanJobs(remote, node, found);
  const proven = (decision.commands && (await ownRecord(ctx, node))?.proven) || [];
  return [
    ...(found ? staleCommandFindings(node, decision, proven, launcherName(found)) : []),
    ...(found ? stopBlockers(node, found, stoppedBy(stepsBefore(ctx)), decision) : []),
    // A run that has started needs only the blockers.
    ...(found && !ctx.runId ? await launcherNotes(ctx, node, found, jobs, decision) : []),
    ...unread,
    ...watchdogFindings(node, jobs, decision.accepted, !found && decision.commands !== undefined),
    ...(await bystanderPreflight(ctx, [node])),
    ...(await timeZonePreflight(ctx)),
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
    const agent = (await processesOf(remote, at)).filter(isRole('agent')).find(({ ownConfig }) => ownConfig);
    // A node started by the current agent has all the variables that the agent passes on.
    const older = own.filter(({ process }) => agent && Number(process.startedAt) < Number(agent.startedAt));
    if (!agent) return [];
    const command = [
      ...older.map(({ process }) => notInheritedCommand(process.pid, agent.pid)),
      ...[agent, ...own.map(({ process }) => process)].map(({ pid }) => schedulingCommand(pid)),
      // Any of them may have exited by now.
      'true',
    ].join('\n');
    const output = await runCheck(remote, command, 'compare environments');
    const ofAgent = parseScheduling(output, agent.pid);
    return own.flatMap(({ node, process }) => [
      ...notInheritedFindings(node, process.pid, output),
      ...schedulingFindings(node, parseScheduling(output, process.pid), ofAgent),
    ]);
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
  const hidden = await Promise.all(unseen.map((node) => unidentified(ctx, node)));
  return [
    ...hidden.flat(),
    ...(await notInherited(ctx, running)),
    ...(await bystanderPreflight(ctx, nodes)),
    ...(await timeZonePreflight(ctx)),
  ];
}

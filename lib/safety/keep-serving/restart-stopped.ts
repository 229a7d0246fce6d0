// A rolling run that gives up in the middle of a round tries once to start the nodes that it stopped.
import 'server-only';
import { isAlive } from '@/lib/cluster/installations/launch/stop';
import { hostOf } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { releasesOf } from '@/lib/cluster/rollout/hold';
import { withOwnCommands } from '@/lib/cluster/rollout/own-commands';
import { runningOf } from '@/lib/cluster/rollout/running';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { agentFor } from '@/lib/cluster/rollout/steps';
import { compareNode } from '@/lib/cluster/workloads/after-start';
import { toAppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import { isWorker, namesOf } from '@/lib/core/topology/nodes';
import { runsQueries } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import type { HookContext } from '@/lib/runs/hooks';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { nodesThat } from '../next-start/affected-nodes';
import { sceneOf } from '../next-start/scene';
import type { Sources } from '../next-start/sources';
import { isUnchanged } from './unchanged';

/** The processes that a round has stopped, by alias. */
type Stopped = Record<string, { pid: number; began: number }>;

const nameOf = (gate: PlanStep): string => `stopped ${gate.key}`;

/** Remembers the processes that `ctx.step` is about to stop. */
export async function noteStopping(ctx: ActionContext, gate: PlanStep): Promise<void> {
  const stopped = (await observation<Stopped>(ctx.runId, nameOf(gate))) ?? {};
  for (const { node, process } of await runningOf(ctx, nodesThat(ctx.step, 'stops')))
    stopped[node.alias] = { pid: process.pid, began: process.began };
  await saveObservation(ctx.runId, nameOf(gate), stopped);
}

/** A round that has not come as far as its starts. */
interface OpenRound {
  gate: PlanStep;
  /** From the gate to the first start. */
  taken: PlanStep[];
  starts: PlanStep[];
  /** Of the whole run. */
  begun: PlanStep[];
  /** The steps that undo its holds. A hold that existed before stays, because it protects an earlier run's change. */
  releases: PlanStep[];
}

async function openRound(runId: string, plan: Plan): Promise<OpenRound | undefined> {
  const where = { runId, attempt: { gt: 0 } };
  const rows = await db().runStep.findMany({ where, select: { key: true, status: true } });
  const statuses = new Map(rows.map(({ key, status }) => [key, status]));
  const all = planSteps(plan);
  const begun = all.filter(({ key }) => statuses.has(key));
  const gate = begun.findLast((step) => effectsOf(step).gates);
  if (!gate) return undefined;
  const rest = all.slice(all.indexOf(gate));
  const end = rest.findIndex((step) => step !== gate && effectsOf(step).gates);
  const starts = rest.slice(0, end < 0 ? undefined : end).filter((step) => effectsOf(step).starts.length > 0);
  if (starts.length === 0 || starts.some((step) => begun.includes(step))) return undefined;
  const taken = rest.filter((step) => begun.includes(step));
  const releases = releasesOf(taken.filter(({ key }) => statuses.get(key) === 'succeeded'));
  return { gate, taken, starts, begun, releases };
}

async function start(
  ctx: HookContext,
  { cluster }: Sources,
  round: OpenRound,
  nodes: NodeArgs[],
): Promise<void> {
  for (const step of round.starts)
    if (nodes.some(({ alias }) => effectsOf(step).starts.includes(alias))) await ctx.guard(step);
  const stages = withOwnCommands(startStages(contextOf(cluster), nodes), cluster.decisions);
  await ctx.reverse({
    // After a plain restart the nodes count as restarted. Any other round needs them stopped again.
    reopen: round.gate.args.since ? [] : round.taken.map(({ key }) => key),
    steps: [...round.releases, ...stages.flatMap(({ steps }) => steps)],
  });
  const all = cluster.installations.flatMap(nodesIn);
  for (const node of nodes.filter(runsQueries)) await compareNode(ctx, node, all);
}

const startedNote = (nodes: NodeArgs[]): Text => ({
  en: `This run had stopped ${namesOf(nodes)}, which Deck has started again.`,
  zh: `此任务曾停止 ${namesOf(nodes, 'zh')}，Deck 已将其重新启动。`,
});

const keptNote = (nodes: NodeArgs[]): Text => ({
  en: `This run stopped ${namesOf(nodes)}, which Deck has not started again, because binaries, configuration or data may have changed.`,
  zh: `此任务已停止 ${namesOf(nodes, 'zh')}。由于程序、配置或数据可能已变化，Deck 未将其重新启动。`,
});

const failedNote = (nodes: NodeArgs[]): Text => ({
  en: `This run stopped ${namesOf(nodes)}, which Deck could not start again. The run’s log has the reason.`,
  zh: `此任务已停止 ${namesOf(nodes, 'zh')}，Deck 未能将其重新启动，原因见任务日志。`,
});

/** A process that has closed its port may no longer be recognised as its node, so its id is checked too. */
async function exitedNodes(ctx: ActionContext, nodes: NodeArgs[], stopped: Stopped): Promise<NodeArgs[]> {
  const running = (await runningOf(ctx, nodes)).map(({ node }) => node);
  const exited: NodeArgs[] = [];
  for (const node of nodes.filter((each) => !running.includes(each)))
    if (!(await isAlive(await hostOf(ctx, node.hostId), stopped[node.alias]?.pid ?? 0))) exited.push(node);
  return exited;
}

/** Returns the nodes that must stay down. */
async function nodesToKeepDown(
  sources: Sources,
  round: OpenRound,
  exited: NodeArgs[],
  stopped: Stopped,
): Promise<NodeArgs[]> {
  const changed: string[] = [];
  for (const node of exited)
    if (!(await isUnchanged(sources, node, stopped[node.alias]?.began ?? 0, round.begun)))
      changed.push(node.alias);
  // Without the hold, services could start a changed node.
  if (changed.length > 0 && round.releases.length > 0) return exited;
  const lacksAgent = (node: NodeArgs): boolean =>
    isWorker(node) && changed.includes(agentFor(contextOf(sources.cluster), node)?.alias ?? '');
  return exited.filter((node) => changed.includes(node.alias) || lacksAgent(node));
}

/** Returns what has become of the stopped nodes, if there were any. */
export async function restartStoppedNodes(ctx: HookContext, plan: Plan): Promise<Text | undefined> {
  const round = await openRound(ctx.runId, plan);
  if (!round) return undefined;
  const stopped = (await observation<Stopped>(ctx.runId, nameOf(round.gate))) ?? {};
  let down = round.starts.flatMap((step) => nodesThat(step, 'starts')).filter(({ alias }) => stopped[alias]);
  try {
    down = await exitedNodes(ctx, down, stopped);
    const { sources } = await sceneOf(ctx, plan);
    const kept = await nodesToKeepDown(sources, round, down, stopped);
    const due = down.filter((node) => !kept.includes(node));
    // Services that stay on hold would not restart the nodes after a crash.
    const onlyHeld = down.length === 0 && round.releases.length > 0 && round.taken.every(precedesChange);
    if (due.length > 0 || onlyHeld) await start(ctx, sources, round, due);
    const started = due.length > 0 ? startedNote(due) : undefined;
    return kept.length > 0 ? joinTexts(started, keptNote(kept)) : started;
  } catch (error) {
    ctx.log(toAppError(error).text, 'err');
    return down.length > 0 ? failedNote(down) : undefined;
  } finally {
    // Forget the stopped nodes, because a user may stop them on purpose before the next attempt.
    await saveObservation(ctx.runId, nameOf(round.gate), {});
  }
}

function precedesChange(step: PlanStep): boolean {
  const { gates, holds, stops } = effectsOf(step);
  return gates || holds || stops.length > 0;
}

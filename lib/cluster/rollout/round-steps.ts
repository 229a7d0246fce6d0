import { ControllersArgs } from '@/lib/cluster/installations/args';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { collectEvidence, startError } from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { requireVersion, runsPackage, versionOf } from '@/lib/cluster/installations/sessions/version';
import { deadlineOf } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isWorker, namesOf } from '@/lib/core/topology/nodes';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { Action, ActionContext } from '@/lib/runs/action';
import { isStepOf } from '@/lib/runs/find-steps';
import type { PlanStep } from '@/lib/runs/plan';
import { ReadyArgs, RoundArgs } from './args';
import { offline } from './await-agents';
import { awaitReplicas, type Evidence, pauseBeforeStop } from './await-replicas';
import { awaitScripts } from './await-scripts';
import { awaitServing } from './await-serving';
import { stillLoading } from './in-service';
import { withSince } from './plan-time';
import { nodesStillToStop, runningOf } from './running';

/**
 * Shorter than the gate's own limit, because the gate normally passed a moment ago. After a resume it may be closed.
 */
const REPEAT_GATE_MS = 120_000;

const dataNodes = (nodes: NodeArgs[]) => nodes.filter(({ role }) => role === 'datanode');

function leaderMustGoLast(view: LeaderView, leader: string, old: NodeArgs[]): AppError {
  return new AppError('ROLLING-LEADER', {
    en: `Deck cannot upgrade this host yet, because its controller, ${leader}, has become the leader. The leader’s host must be upgraded last, and these nodes on other hosts still need the upgrade: ${namesOf(old)}.`,
    zh: `暂时不能升级该主机：其上的控制节点 ${leader} 已成为 leader。leader 所在主机必须最后升级，而其他主机上的 ${namesOf(old, 'zh')} 尚未升级。`,
    seen: view.controllers
      .map(({ alias, reachable }) => `${alias ?? ''}: ${reachable ? 'up' : 'down'}`)
      .join('\n'),
    remedy: {
      en: 'Choose “Replan remaining steps” on the Maintenance → Upgrade page. Deck will reorder the remaining hosts.',
      zh: '请在“运维 → 升级”页面选择“重新规划剩余步骤”，Deck 会调整剩余主机的顺序。',
      targets: ['operation continue-upgrade'],
    },
  });
}

/** Leadership may have moved since the plan was made. Throws ROLLING-LEADER if another host must go before this one. */
async function requireFollower(
  { clusterId }: ActionContext,
  { controllers, nodes, later = [], programs }: RoundArgs,
): Promise<void> {
  const target = programs?.[0]?.package.version;
  if (!target) return;
  const view = await askControllers(controllers);
  const leader = view.leader?.alias;
  if (!leader || !nodes.some(({ alias }) => alias === leader)) return;
  const isNew = async (node: NodeArgs) => runsPackage(clusterId, target, await versionOf(node));
  const upgraded = await Promise.all(later.map((node) => isNew(node).catch(() => false)));
  const old = later.filter((_, at) => !upgraded[at]);
  if (old.length > 0) throw leaderMustGoLast(view, leader, old);
}

/** An agent holds no data and coordinates no transaction. */
const onlyAgents = (nodes: NodeArgs[]): boolean => nodes.every(({ role }) => role === 'agent');

/** Waits until the nodes may stop together. Once the round's data nodes are stopped, the state of the chunks does not matter. */
async function awaitOpen(
  ctx: ActionContext,
  round: RoundArgs,
  until: number,
  checks?: number,
): Promise<Evidence> {
  const data = dataNodes(round.nodes);
  const quorumOnly = data.length > 0 ? (await runningOf(ctx, data)).length === 0 : onlyAgents(round.nodes);
  const evidence = await awaitReplicas(ctx, { ...round, leaving: round.nodes, quorumOnly }, until, checks);
  await requireFollower(ctx, round);
  return evidence;
}

/** Repeats the gate right before a stop. Does nothing without a round. */
export async function repeatGate(ctx: ActionContext, round: RoundArgs | undefined): Promise<void> {
  if (round) await awaitOpen(ctx, round, Math.min(deadlineOf(ctx), performance.now() + REPEAT_GATE_MS), 1);
}

/** The dry-run line for repeating the gate. */
export const describeRepeatedGate = (round: RoundArgs | undefined): string[] =>
  round ? [shell`# check again that ${namesOf(round.nodes)} can be stopped safely`] : [];

const complete =
  '# on the leader controller: wait until getClusterChunksStatus() shows no RECOVERING or stuck CONSTRUCTING chunk, and getRecoveryTaskStatus() shows no waiting or running task';

/** Holds a round until its nodes can stop together. */
export const gate: Action<RoundArgs> = {
  name: 'gate',
  impact: 'disruptive',
  pausableAfterMs: 0,
  args: RoundArgs,
  withPlanTime: withSince,
  effects: () => ({ gates: true }),
  describe: ({ nodes, controllers }) => ({
    commands: [
      shell`# ask ${namesOf(controllers)}: all but ${namesOf(nodes)} answer, one leads`,
      ...(onlyAgents(nodes) ? [] : [complete]),
      ...(dataNodes(nodes).length > 0
        ? [
            shell`# on the leader: every chunk of ${namesOf(dataNodes(nodes))} has a current replica on another online data node`,
          ]
        : []),
    ],
  }),
  async check(ctx, round) {
    return (await nodesStillToStop(ctx, round.nodes, round)).length === 0 ? 'done' : 'needed';
  },
  async apply(ctx, round) {
    const evidence = await awaitOpen(ctx, round, deadlineOf(ctx));
    if (evidence === 'none') return pauseBeforeStop(ctx, round.nodes);
    const names = namesOf(round.nodes);
    ctx.log({ en: `safe to stop ${names}`, zh: `现在可以停止 ${names}` });
  },
};

/** Waits until the leader and the nodes themselves report them in service. Changes nothing, so it always runs. */
export const ready: Action<ReadyArgs> = {
  name: 'ready',
  impact: 'routine',
  args: ReadyArgs,
  effects: ({ nodes }) => ({ awaits: nodes.map(({ alias }) => alias) }),
  describe: ({ nodes, version }) => ({
    commands: [
      shell`# wait until the leader controller reports ${namesOf(nodes)} online and isDataNodeInitialized() is true on the data nodes`,
      '# wait until their logs show that the start-up scripts and scheduled jobs have loaded',
      ...(version ? [shell`# check that version() returns ${version} on each of these nodes`] : []),
    ],
  }),
  async apply(ctx, { controllers, nodes, version }) {
    for (const node of nodes.filter(isWorker)) await awaitScripts(await hostOf(ctx, node.hostId), node);
    const loading = await pollNodes(ctx, startOf(...nodes), () =>
      stillLoading({ clusterId: ctx.clusterId, controllers }, nodes),
    );
    const [missing] = loading ? [] : [...offline(await askControllers(controllers), nodes), ...nodes];
    if (missing) throw startError(missing, 'silent', await collectEvidence(await hostOf(ctx), missing));
    for (const node of loading ?? []) await awaitServing(ctx, node);
    if (version) await requireVersion(ctx, { controllers: [], nodes, version });
    ctx.log({
      en: `${namesOf(nodes)}: in service${version ? ` with version ${version}` : ''}`,
      zh: `${namesOf(nodes, 'zh')}：已恢复服务${version ? `，版本 ${version}` : ''}`,
    });
  },
};

/** Waits until all data is complete again. */
export const settle: Action<ControllersArgs> = {
  name: 'rolling-settle',
  impact: 'routine',
  // A pause waits up to a minute, so that the run normally pauses with the data recovered.
  pausableAfterMs: 60_000,
  args: ControllersArgs,
  describe: () => ({ commands: [complete] }),
  async apply(ctx, args) {
    await awaitReplicas(ctx, { ...args, leaving: [], confirmed: true }, deadlineOf(ctx));
  },
};

/** Returns the nodes for whose stop a step scans the chunks: none in a wait for recovery, and undefined if it does not scan. */
export function nodesScannedFor(step: PlanStep | undefined): NodeArgs[] | undefined {
  if (step && isStepOf(step, gate)) return RoundArgs.parse(step.args).nodes;
  return step?.action === settle.name ? [] : undefined;
}

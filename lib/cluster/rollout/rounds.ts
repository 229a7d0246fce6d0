import type { ControllersArgs } from '@/lib/cluster/installations/args';
import type { ClusterContext } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf } from '@/lib/runs/steps';
import type { ReadyArgs, RoundArgs } from './args';
import { gate, ready, settle } from './round-steps';
import { startStages } from './start-stages';
import { allNodes, controllersArgs } from './steps';
import { heldStopStages, releaseStage, stopStages } from './stop-stages';

/** Recovery of lagging replicas takes longer with more data, but exceeding this limit is a fault. */
const GATE_MS = 60 * MINUTE;
const READY_MS = 20 * MINUTE;

/** Nodes of one host that stop together while the others keep serving. */
export interface Round extends Omit<RoundArgs, keyof ControllersArgs> {
  /** An alias, or the address of a host. */
  name: string;
}

/** Puts the leader's round last, so that no earlier stop causes an election. */
export function leaderLast<R extends Pick<Round, 'nodes'>>(rounds: R[], leader: string | null): R[] {
  const leads = ({ nodes }: R) => nodes.some(({ alias }) => alias === leader);
  return [...rounds.filter((round) => !leads(round)), ...rounds.filter(leads)];
}

/** Returns the stage that waits until the leader reports all chunks complete. */
export function settleStage(context: ClusterContext): PlanStage {
  const title = { en: 'Wait until all data has recovered', zh: '等待全部数据恢复完整' };
  return clusterStage(settle, title, controllersArgs(context), GATE_MS);
}

/** Returns the stages of one round: gate, stop, the operation's change, start and readiness check. After a change, all data must recover before the next round. */
export function roundStages(
  context: ClusterContext,
  { name, ...terms }: Round,
  change: PlanStage[] = [],
): PlanStage[] {
  const round: RoundArgs = { ...controllersArgs(context), ...terms };
  const { nodes, since, programs } = round;
  const version = programs?.[0]?.package.version;
  const back: ReadyArgs = { ...controllersArgs(context), nodes, ...(version && { version }) };
  const at = { hostId: nodes[0]?.hostId ?? '', host: nodes[0]?.address ?? '' };
  const own = (key: string, { en, zh }: Text, stages: PlanStage[]): PlanStage => {
    // Cluster-wide steps repeat in every round, so their keys include the round's name.
    const steps = stages
      .flatMap((each) => each.steps)
      .map((step) => (step.hostId ? step : { ...step, ...at, key: `${step.key}@${name}` }));
    return stage(`${key}@${name}`, { en: `${name}: ${en}`, zh: `${name}：${zh}` }, steps, 1);
  };
  const gateTitle = { en: `Wait until it is safe to stop ${name}`, zh: `等待可以停止 ${name}` };
  const readyTitle = { en: `Wait until ${name} is back in service`, zh: `等待 ${name} 恢复服务` };
  const start = startStages(context, nodes, since);
  const changes = change.length > 0;
  return [
    own('gate', { en: 'wait until it is safe to stop', zh: '等待可以停止' }, [
      clusterStage(gate, gateTitle, round, GATE_MS),
    ]),
    own(
      'stop',
      { en: 'stop its nodes', zh: '停止节点' },
      (changes ? heldStopStages : stopStages)(context, nodes, round),
    ),
    ...change.map((each) => own(each.key, each.title, [each])),
    own('start', { en: 'start its nodes', zh: '启动节点' }, [
      ...(changes ? [releaseStage(context, nodes)] : []),
      // For a single node, the next step covers the remaining waits.
      ...(nodes.length > 1 ? start : start.slice(0, 1)),
    ]),
    own('ready', { en: 'wait until its data has recovered', zh: '等待数据恢复完整' }, [
      clusterStage(ready, readyTitle, back, READY_MS),
      ...(changes ? [settleStage(context)] : []),
    ]),
  ];
}

const groups: { role: NodeArgs['role']; title: Text }[] = [
  { role: 'computenode', title: { en: 'Restart the compute nodes one at a time', zh: '逐个重启计算节点' } },
  { role: 'datanode', title: { en: 'Restart the data nodes one at a time', zh: '逐个重启数据节点' } },
  { role: 'agent', title: { en: 'Restart the agents one at a time', zh: '逐个重启代理节点' } },
  {
    role: 'controller',
    title: {
      en: 'Restart the controllers one at a time, ending with the leader',
      zh: '逐个重启控制节点，leader 最后',
    },
  },
];

interface RollingFacts {
  /** ISO time of the plan; a process started later counts as restarted. */
  since: string;
  /** Alias of the leader; null if unknown. */
  leader: string | null;
  /** The user accepted that data whose last replica is on a node is unavailable while it restarts. */
  confirmed?: boolean;
  agentsFirst?: boolean | undefined;
  /** Aliases that share a round, which is named after the first. */
  together?: string[][] | undefined;
}

/**
 * Returns the stages that restart exactly these nodes, one per round: compute nodes, data nodes, agents, then
 * controllers with the leader last. Unknown aliases are skipped, and an empty list yields no stages.
 * A layout that cannot roll is stopped and started.
 */
export function rollingRestartStages(
  context: ClusterContext,
  aliases: string[],
  { since, leader, confirmed = false, agentsFirst = false, together = [] }: RollingFacts,
): PlanStage[] {
  const chosen = allNodes(context).filter(({ alias }) => aliases.includes(alias));
  if (!capabilitiesOf({ nodes: chosen }).rolling)
    return [...stopStages(context, chosen), ...startStages(context, chosen, since)];
  const rounds = chosen.flatMap((node) => {
    const [name = node.alias, ...others] = together.find((group) => group.includes(node.alias)) ?? [];
    const beside = others.flatMap((alias) => chosen.filter((each) => each.alias === alias));
    return name === node.alias ? { name, nodes: [node, ...beside], since, confirmed } : [];
  });
  const steps = ({ name, ...round }: Round) =>
    roundStages(context, { name, ...round }).flatMap((each) =>
      each.steps.map((step) => ({ ...step, key: `${step.action}@${name}` })),
    );
  const rank = ({ role }: (typeof groups)[number]) => (agentsFirst && role === 'agent' ? 0 : 1);
  const stages = [...groups]
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(({ role, title }) => {
      const own = rounds.filter(({ nodes }) => nodes[0]?.role === role);
      return stageOf(`rolling-${role}s`, title, leaderLast(own, leader).flatMap(steps), 1);
    });
  return chosen.some(({ role }) => role === 'datanode') ? [...stages, settleStage(context)] : stages;
}

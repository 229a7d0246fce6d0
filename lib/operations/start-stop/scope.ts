import { z } from 'zod';
import type { ClusterContext } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { agentFor, allNodes } from '@/lib/cluster/rollout/steps';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { aliasesOn, hostsToSkip, type SkippedHost } from '@/lib/safety/skipped-hosts/skip';
import { onlyRepairs } from '@/lib/state/worse-case';
import type { Case } from '../operation';
import { isWholeCluster } from './facts';

export const Input = z.object({
  clusterId: z.string().max(64),
  /** Nodes to work on; absent = the whole cluster. */
  aliases: z.array(z.string().max(200)).min(1).max(5000).optional(),
  /** First start any agents that are down. */
  startAgents: z.boolean().optional(),
  /** In a rolling restart, restart agents before the nodes that they start. */
  agentsFirst: z.boolean().optional(),
});
export type Input = z.infer<typeof Input>;
export type OperateCase = Case<Input, OperateFacts>;

export interface Scope {
  verb: OperateVerb;
  opCase: OperateCase;
  context: ClusterContext;
  /** The nodes that the operation acts on. */
  nodes: NodeArgs[];
  /** Unselected agents that are down but needed to start the selected nodes. */
  agents: NodeArgs[];
  /** The whole cluster stops or starts, so majority and replicas are not checked. */
  whole: boolean;
  skipped: SkippedHost[];
}

export const ofRole = (nodes: NodeArgs[], role: NodeArgs['role']) =>
  nodes.filter((node) => node.role === role);

function unique(nodes: NodeArgs[]): NodeArgs[] {
  return [...new Map(nodes.map((node) => [node.alias, node])).values()];
}

/** A selection of every node that Deck could still stop means the whole cluster. */
function selectsSurvivors({ state, input: { aliases = [] } }: OperateCase): boolean {
  const away = aliasesOn(hostsToSkip(state, 'stop'));
  const running = state.nodes.filter(
    ({ alias, condition, host }) =>
      !away.includes(alias) &&
      !['stopped', 'down', 'held'].includes(condition) &&
      !state.hosts.some(({ address, maintenance }) => address === host && maintenance === 'down'),
  );
  const endsService = running.some(holdsMetadata) || away.some((alias) => aliases.includes(alias));
  return endsService && running.every(({ alias }) => aliases.includes(alias));
}

export function scopeOf(verb: OperateVerb, opCase: OperateCase): Scope {
  const context = contextOf(opCase.cluster);
  const chosen =
    opCase.input.aliases && new Set([...opCase.input.aliases, ...(opCase.facts.together ?? []).flat()]);
  const { maintained = [], leftOut = [] } = opCase.facts;
  const whole =
    isWholeCluster(verb, opCase.cluster, opCase.input.aliases) ||
    (verb === 'stop' && selectsSurvivors(opCase));
  const skipped = whole ? hostsToSkip(opCase.state, verb) : [];
  const away = [...leftOut, ...aliasesOn(skipped), ...(whole || !chosen ? aliasesOn(maintained) : [])];
  const nodes = allNodes(context).filter(
    ({ alias }) => !away.includes(alias) && (chosen?.has(alias) ?? true),
  );
  const known = new Set([...opCase.facts.online, ...nodes.map(({ alias }) => alias)]);
  const starting = verb === 'stop' ? [] : nodes.filter(isWorker);
  const agents = unique(starting.flatMap((node) => agentFor(context, node) ?? []));
  return {
    verb,
    opCase,
    context,
    nodes,
    whole,
    skipped,
    agents: agents.filter(({ alias }) => !known.has(alias)),
  };
}

/** Returns the chunks whose last replica is on a node that stops. They are unavailable during the operation. */
export function lastReplicaChunks({ verb, opCase, nodes }: Scope): OperateFacts['lone'] {
  const { lone } = opCase.facts;
  return verb !== 'start' && lone && lone.count > 0 && ofRole(nodes, 'datanode').length > 0
    ? lone
    : undefined;
}

/** Returns whether only failed nodes restart. Then any data that has no other replica is unavailable already. */
export const repairsDataNodes = ({ verb, opCase, nodes }: Scope): boolean =>
  verb === 'restart' &&
  ofRole(nodes, 'datanode').length > 0 &&
  onlyRepairs(
    opCase.state,
    nodes.map(({ alias }) => alias),
  );

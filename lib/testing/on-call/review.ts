// Reviews an advised operation with the real schema, plan and those checks that need no host.
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, isHazard } from '@/lib/core/findings/finding';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { goneFindings } from '@/lib/core/topology/change-nodes-gone';
import { type Case, decide, type Operation } from '@/lib/operations/operation';
import { downtimeFindings } from '@/lib/operations/review/downtime';
import { outlookOf } from '@/lib/operations/review/outlook';
import { SetupInput } from '@/lib/operations/scaling/schemas';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { Plan } from '@/lib/runs/plan';
import type { ClusterState, OperationRequest } from '@/lib/state/types';
import { caseOf } from '../case';
import { knownCluster } from '../operations/known';
import { planWith } from '../operations/long-plans';
import { STOPPING_PLANS } from '../operations/stopping-plans';
import { need } from './operations';
import { isOnline, leaderOf, stores, votes, type World } from './world';

type Input = OperationRequest['input'];

/** Only the user knows that a lost host will not return, which would corrupt data. */
const UNVERIFIABLE = ['SETUP-HOST-GONE'];

interface Known {
  it: Case<unknown, unknown>;
  plans: Map<string, Plan>;
}

const layouts = new WeakMap<World['spec'], Known>();

const hostIdOf = ({ hosts }: ResolvedCluster, { host }: Input): string | undefined =>
  hosts.find(({ address }) => address === host)?.id;

function factsOf(world: World, cluster: ResolvedCluster, input: Input): object {
  const up = world.nodes.filter((node) => isOnline(world, node));
  const online = up.map(({ alias }) => alias);
  const leader = leaderOf(world)?.alias ?? null;
  const leaves = (alias: string): boolean => !Array.isArray(input.aliases) || input.aliases.includes(alias);
  const lone = world.chunks.filter(
    (holders) => holders.some(leaves) && !holders.some((alias) => online.includes(alias) && !leaves(alias)),
  );
  const hostId = hostIdOf(cluster, input);
  return {
    leader,
    controllersUp: up.filter(votes).map(({ alias }) => alias),
    online: leader ? online : [],
    ...(leader && { lone: { count: lone.length, examples: [] } }),
    hostId,
    inMaintenance: [{ hostId, phase: 'down' }],
  };
}

/** The other operations need hosts for their own checks, so only their plans are reviewed. */
function planOf(kind: Kind, cluster: ResolvedCluster, input: Input): Plan {
  const hostId = hostIdOf(cluster, input);
  if (kind === 'rebuild-host')
    return planWith(kind, cluster, {}, { hostId, nodes: [], fates: [], links: [], launchers: [] });
  const planned = kind === 'setup' ? '' : STOPPING_PLANS[kind];
  const stages = typeof planned === 'string' ? planned : planned(cluster);
  return {
    version: 1,
    kind,
    title: { en: kind, zh: kind },
    stages: typeof stages === 'string' ? [] : stages,
  };
}

function nodeChangeFindings(world: World, input: unknown): Finding[] {
  const change = SetupInput.parse(input);
  const online = world.nodes.filter((node) => isOnline(world, node)).map(({ alias }) => alias);
  const silent = world.hosts.flatMap(({ off, address }) => (off ? address : []));
  return [...changeFindings(world.spec, change), ...goneFindings(world.spec, change, { silent, online })];
}

/** Returns the findings. Throws if one is a hazard, although the step stops no node that serves. */
export function review(
  world: World,
  state: ClusterState,
  { operation: name, input }: OperationRequest,
): Finding[] {
  const operation = operations[name as Kind] as Operation<{ clusterId: string }, unknown>;
  const parsed = operation.input.parse({ clusterId: state.clusterId, ...input });
  need(
    Object.keys(input).every((key) => key in parsed),
    'only fields that the operation knows',
  );
  const known = layouts.get(world.spec) ?? { it: caseOf(knownCluster(world.spec), {}, {}), plans: new Map() };
  layouts.set(world.spec, known);
  const { cluster } = known.it;
  const it = { ...known.it, state, input: parsed, facts: factsOf(world, cluster, input) };
  const decided = (): { findings: Finding[]; plan?: Plan } => {
    if (name === 'stop' || name === 'restart') return decide(operation, it);
    if (name === 'start' || name === 'maintenance-leave') return { findings: operation.validate(it) };
    if (name === 'setup' && input.remove) return { findings: nodeChangeFindings(world, parsed) };
    const key = `${name} ${input.host}`;
    if (!known.plans.has(key)) known.plans.set(key, planOf(name as Kind, cluster, input));
    return { findings: [], plan: known.plans.get(key) };
  };
  const { findings, plan } = decided();
  const outlook = plan && outlookOf(state, world.spec, plan);
  const all = [
    ...findings,
    ...(outlook ? downtimeFindings(cluster, outlook, findings, operation.asksForOutage?.(it)) : []),
  ];
  const interrupts = world.nodes.some(
    (node) => (votes(node) || stores(node)) && isOnline(world, node) && outlook?.stops.has(node.alias),
  );
  const hazards = interrupts
    ? []
    : all.filter(isHazard).flatMap(({ rule }) => (UNVERIFIABLE.includes(rule) ? [] : rule));
  need(hazards.length === 0, `no hazard for the outage itself: ${hazards}`);
  return all;
}

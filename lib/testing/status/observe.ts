import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { withObservations } from '@/lib/monitoring/last-known/build';
import type { Observations } from '@/lib/monitoring/last-known/observations';
import { mergeStatus } from '@/lib/monitoring/status/merge';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { conditionOf } from '@/lib/state/condition';
import { soundState } from '@/lib/state/layout';
import type { ClusterState } from '@/lib/state/types';

type Observed = Parameters<typeof mergeStatus>[0];

export const now = 10_000_000;
export const why = { en: 'why', zh: '原因' };

type Answer<K extends 'ports' | 'calls'> =
  Observed[K] extends ReadonlyMap<string, { result: infer R }> ? R : never;

interface Given extends Partial<Observations> {
  ha?: boolean;
  /** By alias or host. */
  ports?: Record<string, Answer<'ports'>>;
  calls?: Record<string, Answer<'calls'>>;
  /** The hosts whose nodes the controller lists as online, one letter each. Absent if no controller responds. */
  online?: string;
  leader?: boolean;
  /** The leader that a follower names. */
  named?: string;
  /** The hosts that each host reaches. */
  links?: Record<string, string>;
  /** The nodes whose port no host reaches. */
  closed?: string[];
  /** Nodes that the controller lists in place of those on host c. */
  others?: NodeSpec[];
  /** The node whose address another process has. */
  taken?: string;
  process?: { alias: string };
  ssh?: Record<string, object>;
  /** What the controller reports about a node, by alias. */
  figures?: Record<string, object>;
  recorded?: Partial<ClusterState>;
  before?: ClusterStatus;
}

/** Returns the state of a cluster on the hosts a, b and c, with each host and node also under its name. */
export function observe({
  ha = true,
  ports = {},
  online,
  leader,
  links,
  closed = [],
  others = [],
  taken,
  calls = {},
  process,
  ssh = {},
  figures = {},
  recorded,
  before,
  named: hiddenLeader,
  ...seen
}: Given): ClusterState {
  const spec = defaultHaSpec(
    ['a', 'b', 'c'].map((address) => ({ address, cores: 4, memoryGb: 16 })),
    { ha, computeNodesPerHost: 0 },
  );
  const each = <T>(value: (node: NodeSpec) => T): Map<string, T> =>
    new Map(spec.nodes.map((node) => [node.alias, value(node)]));
  const rows = [...spec.nodes.filter(({ host }) => others.length === 0 || host !== 'c'), ...others].map(
    (node) => ({
      ...node,
      state: Number(online?.includes(node.host) && ports[node.alias] !== 'refuses'),
      agentSite: '',
      publicNames: [],
      ...figures[node.alias],
    }),
  );
  const from = new Map(
    Object.entries(links ?? {}).map(([host, reached]) => [
      host,
      each((to) => reached.includes(to.host) && !closed.includes(to.alias)),
    ]),
  );
  const status = mergeStatus(
    {
      now: before ? now : now - 60_000,
      ha,
      nodes: spec.nodes,
      restartFor: new Map(),
      table: online && {
        from: leader ? 'leader' : 'controller',
        rows,
        hiddenLeader,
        leader: leader ? spec.nodes[0] : null,
      },
      ports: each(({ alias, host }) => ({
        result: ports[alias] ?? ports[host] ?? 'accepts',
        at: now,
        since: 1,
        times: 2,
      })),
      calls: each(({ alias }) => ({
        result: alias === taken ? 'other' : (calls[alias] ?? 'answers'),
        who: why,
        times: 1,
      })),
      processes: new Map(process && [[process.alias, process]]),
      joining: seen.joining,
      links: links && { at: now, from },
      probedAt: now,
      problems: [],
    } as Observed,
    before,
  );
  const layout = soundState(spec);
  const nodes = layout.nodes.map(
    (node) => ({ ...node, condition: 'unknown', inContact: 'unknown' }) as const,
  );
  const state = withObservations(
    { ...layout, nodes, ...recorded },
    {
      now,
      status,
      hosts: new Map(layout.hosts.map(({ id }) => [id, { at: now, ...ssh[id] }])),
      boots: [],
      startAtBoot: [],
      versions: new Map(),
      thresholds: each(() => 0.97),
      readiness: new Map(),
      failedStarts: new Map(),
      busy: new Set(),
      stopped: new Set(),
      ...seen,
    },
  );
  const named = [...state.hosts.map((one) => [one.id, one]), ...state.nodes.map((one) => [one.alias, one])];
  return { ...state, ...Object.fromEntries(named), status, condition: conditionOf(state) };
}

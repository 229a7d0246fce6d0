// The real plans of the operations that can last for hours, on a cluster with three hosts.
import { nodesIn } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { recordRevision } from '@/lib/operations/configure/record-revision';
import { replicasStage } from '@/lib/operations/scaling/place-replicas';
import { allActions } from '@/lib/registry/actions';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { Plan, PlanStage } from '@/lib/runs/plan';
import { stage } from '@/lib/runs/steps';
import { soundState } from '@/lib/state/layout';
import type { RunKind } from '@/lib/state/operation-table';
import { decideNodes } from '../nodes';
import { sampleArgs } from '../sample-args';
import { planUpgrade } from '../upgrade-plans';
import { knownCluster, zipOf } from './known';

const AT = '2026-01-01T00:00:00.000Z';

const planOf = (kind: RunKind, stages: PlanStage[]): Plan => ({
  version: 1,
  kind,
  title: { en: kind, zh: kind },
  stages,
});

const aliasesOf = ({ spec }: ResolvedCluster): string[] => spec.nodes.map(({ alias }) => alias);

/** Plans with the operation's own function. The facts are only those that plans read. */
export function planWith(
  kind: Kind & RunKind,
  cluster: ResolvedCluster,
  input: object = {},
  more: object = {},
): Plan {
  const restart = { leader: 'controller1', controllersUp: [], online: aliasesOf(cluster) };
  const facts = { ...restart, restart, ...more };
  const it = { id: 'new', at: AT, cluster, state: soundState(cluster.spec), input, facts };
  return planOf(kind, operations[kind].plan(it as never));
}

/** Returns a stage for each of these actions, whose arguments do not matter. */
function stagesOf(...names: string[]): PlanStage[] {
  return names.map((name, at) => {
    const action = allActions.find((each) => each.name === name);
    if (!action) throw new Error(`no action ${name}`);
    const title = { en: name, zh: name };
    const args = sampleArgs(action, () => undefined) as Record<string, unknown>;
    return stage(
      `${name}-${at}`,
      title,
      [{ key: `${name}@${at}`, title, action: name, args, timeoutMs: 3_600_000 }],
      1,
    );
  });
}

function move(cluster: ResolvedCluster, input: object = {}): Plan {
  const node = cluster.installations.flatMap(nodesIn).find(({ alias }) => alias === 'datanode1');
  const pieces = [
    { named: '/old', from: '/old', to: '/new', except: [], links: 'directory', replacesLink: false },
  ];
  const change = {
    input: {},
    facts: { number: 2, changes: [], copies: [], marked: [], review: { restart: [] } },
  };
  return planWith('move-directory', cluster, input, {
    node,
    parameter: 'volumes',
    pieces,
    change,
    hasRsync: true,
  });
}

const known = (cluster: ResolvedCluster) => ({
  ...knownCluster(cluster.spec),
  cluster,
  hosts: cluster.hosts,
});

export const LONG_PLANS = {
  'rolling restart': (cluster) => planWith('rolling-restart', cluster),
  'rolling upgrade': (cluster) =>
    planUpgrade(known(cluster), { package: zipOf('3.00.2'), method: 'rolling', leader: 'controller3' }),
  'config change': (cluster) =>
    planOf('configure', [
      ...stagesOf('save-group-config', recordRevision.name),
      ...rollingRestartStages(contextOf(cluster), aliasesOf(cluster), { since: AT, leader: null }),
    ]),
  'disk move': move,
  'node removal': (cluster) => decideNodes(known(cluster), { remove: ['datanode1'] }).plan,
  'restore of replicas': (cluster) => planOf('restore-replicas', [replicasStage(cluster)]),
  rebalance: () => planOf('rebalance', stagesOf('move-replica-batch', 'move-replica-batch')),
  'table backup': () => planOf('table-backup', stagesOf('table-backup-copy', 'table-backup-seal')),
  'table restore': () => planOf('table-restore', stagesOf('copy-restore-point', 'restore-tables')),
} satisfies Record<string, (cluster: ResolvedCluster, input?: object) => Plan>;

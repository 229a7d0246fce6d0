import { agentsOf, type ClusterContext, controllersOf, ledOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import {
  changeMethod,
  controllersToRestart,
  leavingNodes,
  movedNodes,
} from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { isWorker, nodesOf } from '@/lib/core/topology/nodes';
import { hasColdVolumes, hostsApart, needsSeparating } from '@/lib/core/topology/replicas';
import { filesWith } from '@/lib/operations/deploy/deploy-steps';
import { linkStages } from '@/lib/operations/disks/restore-links';
import { backupStages } from '@/lib/operations/metadata-backup/stages';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf } from '@/lib/runs/steps';
import type { Case } from '../operation';
import { checkColdChunks, withoutNodes } from './cold-chunks';
import type { SetupFacts } from './gather-facts';
import { replicasStage } from './place-replicas';
import {
  finishStages,
  highAvailabilityStages,
  proofStages,
  singleControllerStages,
} from './plan-controllers';
import { filesStages, programStages, projectStages, staying } from './plan-files';
import { revertMoveStages } from './plan-revert-move';
import { earlyServiceStages, finalServiceStages } from './plan-services';
import { siteStages } from './plan-sites';
import type { SetupInput } from './schemas';
import {
  addAgentStep,
  addNodesStep,
  type Change,
  carryStep,
  keyed,
  living,
  livingAfter,
  recordStep,
  removeNodesStep,
  replaceFilesStep,
  retireStep,
  saveRowsStage,
} from './steps';
import { changedCluster } from './target-cluster';

function changeOf({ id, at, input, facts }: Case<SetupInput, SetupFacts>): Change {
  const { cluster, nodeChange, joining, documents, earlier } = facts;
  const moved = new Set(movedNodes(cluster.spec, nodeChange).map(({ to }) => to.alias));
  const after = changedCluster(cluster, nodeChange, [...cluster.hosts, ...joining], earlier);
  const texts = changedDocuments(documents, cluster.spec, nodeChange);
  return {
    ...facts,
    id,
    at,
    input,
    after: {
      ...after,
      installations: after.installations.map((each) => ({ ...each, files: filesWith(texts, each) })),
    },
    fresh: new Set(nodeChange.add.map(({ alias }) => alias)),
    leaving: new Set(leavingNodes(cluster.spec, nodeChange).map(({ alias }) => alias)),
    moved,
  };
}

const onLostHosts = ({ after, silent }: Change): string[] =>
  after.spec.nodes.flatMap(({ alias, host }) => (silent.includes(host) ? alias : []));

/** A service that is still enabled would restart a removed node with its old node list. */
function retireStage(change: Change, goes: (node: NodeArgs) => boolean): PlanStage[] {
  const there = living(change);
  // A stopped container stays stopped.
  const gone = [...controllersOf(there), ...agentsOf(there)].filter((node) => goes(node) && !node.project);
  const title = { en: 'Disable automatic start of the removed nodes', zh: '禁用已移出节点的系统服务' };
  return stageOf('retire', title, gone.map(retireStep));
}

const leavingData = ({ leaving }: Change, of: Pick<ClusterContext, 'installations'>) =>
  ledOf(of).flatMap(({ alias, role }) => (role === 'datanode' && leaving.has(alias) ? [alias] : []));

/** Restores the replicas that a node could not hand over because it was down or its successor was missing, and those that a move leaves on one host. Nodes in `stopped` receive none. */
function repairStages(change: Change, stopped: string[] = []): PlanStage[] {
  const { after, cluster } = change;
  // The replacement of the lost host restores them.
  if (nodesOf(after.spec, 'datanode').some(({ host }) => change.silent.includes(host))) return [];
  if (needsSeparating(cluster.spec, after.spec))
    return [replicasStage({ ...after, spec: hostsApart(after.spec) }, stopped)];
  if (leavingData(change, cluster).length === 0) return [];
  return [replicasStage(after, stopped)];
}

function coldStages(change: Change): PlanStage[] {
  const { cluster, findings } = change;
  if (!hasColdVolumes(cluster.spec) && !findings.some(({ rule }) => rule === 'SETUP-COLD-REDUNDANCY'))
    return [];
  const layout = withoutNodes(cluster.spec, leavingData(change, cluster));
  const args = { clusterId: cluster.id, controllers: controllersOf(cluster), ...layout };
  const title = { en: 'Check the chunks in cold storage', zh: '检查冷存储中的 chunk' };
  return [clusterStage(checkColdChunks, title, args, 10 * MINUTE)];
}

function leavingStages(change: Change): PlanStage[] {
  const { cluster, leaving } = change;
  const goes = ({ alias }: { alias: string }) => leaving.has(alias);
  if (![...ledOf(cluster), ...agentsOf(cluster)].some(goes)) return [];
  const there = living(change);
  const title = { en: 'Remove the nodes from the cluster', zh: '从集群中移除节点' };
  const emptied = leavingData(change, there);
  return [
    ...(emptied.length > 0
      ? [replicasStage(cluster, [...leaving, ...onLostHosts(change)], emptied), ...coldStages(change)]
      : []),
    ...stopStages(contextOf(cluster), [...ledOf(there), ...agentsOf(there)].filter(goes)),
    stage('list', title, [removeNodesStep(change)], 1),
    ...retireStage(change, ({ alias, role }) => role === 'agent' && leaving.has(alias)),
  ].map((at) => keyed('leave', at));
}

function arrivingStages(change: Change): PlanStage[] {
  if (onLostHosts(change).some((alias) => change.fresh.has(alias))) return [saveRowsStage(change)];
  const agents = change.after.installations.flatMap((at) =>
    at.agent && change.fresh.has(at.agent.alias) ? [addAgentStep(change, at, at.agent)] : [],
  );
  const workers = change.nodeChange.add.some(isWorker) ? [addNodesStep(change)] : [];
  return [
    ...stageOf('agents', { en: 'Add the agents', zh: '加入代理节点' }, agents, 1),
    ...stageOf('arrive', { en: 'Add the data and compute nodes', zh: '加入数据节点和计算节点' }, workers, 1),
  ];
}

/** Two copies saturate Deck's network link. */
const COPIES_AT_ONCE = 2;

const recordStage = (change: Change): PlanStage =>
  stage('record', { en: 'Verify and record', zh: '核对并记录' }, [recordStep(change)], 1);

function runningStages(change: Change): PlanStage[] {
  const { input, cluster, nodeChange, after, fresh, leader = null, at: since } = change;
  const context = contextOf(after);
  const added = ledOf(livingAfter(change)).filter(({ alias }) => fresh.has(alias));
  return [
    ...programStages(change),
    ...filesStages(change),
    ...leavingStages(change),
    ...earlyServiceStages(change),
    ...arrivingStages(change),
    recordStage(change),
    ...(input.start ? startStages(context, added) : []),
    ...repairStages(change, input.start ? [] : [...fresh]),
    ...(input.restart === 'rolling'
      ? rollingRestartStages(context, controllersToRestart(cluster.spec, nodeChange), { since, leader })
      : []),
  ];
}

/**
 * Stops the cluster and backs up the reachable hosts before the Raft group learns of the new controllers,
 * after which it cannot start with the old ones. It learns of them only while running, so the controllers
 * then start alone.
 */
function asideStages(change: Change): PlanStage[] {
  const { id, cluster, documents, package: pkg, baseDir, located, nodeChange } = change;
  const context = living(change);
  const targets = [...new Set(nodeChange.add.map(({ host }) => host))];
  return [
    ...stopStages(context),
    ...stopAgainStages(context),
    ...backupStages(context, {
      id,
      kind: 'manual',
      consistency: 'stopped',
      version: pkg?.version ?? '',
      programs: false,
      settings: { ha: cluster.spec.ha, documents, baseDir, located },
      note: targets.length > 0 ? `→ ${targets.join(', ')}` : `− ${nodeChange.remove.join(', ')}`,
    }),
    ...startStages(context, controllersOf(context)),
  ].map((at) => keyed('before', at));
}

/**
 * The change is recorded as soon as the leader has it; until then it exists only in the plan. A move is recorded
 * last, so that it can still be reverted.
 */
function stoppedStages(change: Change): PlanStage[] {
  const { leaving, moved } = change;
  // Processes from before the stop do not count as started.
  const start = startStages(livingAfter(change), undefined, change.at);
  const at = start.findIndex(({ key }) => key === 'agents-online') + 1;
  const takesBack = change.input.undoes !== undefined;
  const [note = [], compare = []] = takesBack ? [] : proofStages(change, living(change));
  return [
    ...programStages(change),
    ...leavingStages(change),
    ...note,
    ...(takesBack ? [] : asideStages(change)),
    ...filesStages(change),
    saveRowsStage(change),
    ...stopStages(living(change)),
    ...retireStage(
      change,
      ({ alias, role }) => moved.has(alias) || (role === 'controller' && leaving.has(alias)),
    ),
    ...stageOf(
      'carry',
      { en: 'Copy the data of moved nodes', zh: '迁移节点数据' },
      change.moves.flatMap(carryStep),
      COPIES_AT_ONCE,
    ),
    ...change.moves.flatMap(({ alias, to, oldPaths: links = [] }) =>
      linkStages({ ...to, links }, false).map((each) => keyed(alias, each)),
    ),
    ...stageOf(
      'files',
      { en: 'Update the config files that list controllers', zh: '更新列有控制节点的配置文件' },
      staying(change).flatMap((each) => replaceFilesStep(change, each)),
    ),
    ...earlyServiceStages(change),
    ...start.slice(0, moved.size > 0 ? undefined : at),
    recordStage(change),
    ...(moved.size > 0 ? [] : start.slice(at)),
    ...compare,
    ...repairStages(change),
  ];
}

/**
 * Plans a node change: online through the leader if possible, with a full stop if the Raft group changes. Throws
 * like `changedCluster`.
 */
export function setupStages(it: Case<SetupInput, SetupFacts>): PlanStage[] {
  const { nodeChange, cluster } = it.facts;
  const change = changeOf(it);
  const { home } = it.facts;
  if (change.inPlace) return siteStages(change, change.inPlace);
  if (home) return [...revertMoveStages(change, home), recordStage(change)];
  if (change.finish) return finishStages(change, change.finish, recordStage(change));
  const services = finalServiceStages(change);
  if (nodeChange.ha)
    return [
      ...programStages(change),
      ...projectStages(change),
      ...highAvailabilityStages(change),
      recordStage(change),
      ...(it.input.rehearse ? [] : services),
    ];
  if (nodeChange.ha === false) return [...singleControllerStages(change), recordStage(change), ...services];
  const stops = changeMethod(cluster.spec, nodeChange).way === 'full-stop';
  return [...(stops ? stoppedStages(change) : runningStages(change)), ...services];
}

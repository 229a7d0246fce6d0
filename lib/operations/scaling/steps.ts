import type * as Args from '@/lib/cluster/installations/args';
import { hostInstallation } from '@/lib/cluster/installations/args';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import {
  agentsOf,
  type ClusterContext,
  controllersOf,
  ledOf,
  nodesIn,
  type ResolvedInstallation,
  type StoredInstallation,
} from '@/lib/cluster/records/layout';
import { installedAt, type NodeArgs } from '@/lib/cluster/records/node';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type * as Setup from '@/lib/cluster/rollout/node-change-args';
import { nodeStep } from '@/lib/cluster/rollout/steps';
import { controllersToRestart, removedNodes } from '@/lib/core/topology/change-nodes';
import { changedSettings, nodeLine } from '@/lib/core/topology/change-nodes-files';
import { isWorker, nodesOf } from '@/lib/core/topology/nodes';
import { copyFiles } from '@/lib/operations/custom-files/copy-files';
import { writeConfig } from '@/lib/operations/deploy/write-config';
import { disableUnit } from '@/lib/operations/services/units';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, clusterStep, MINUTE, stepOn } from '@/lib/runs/steps';
import { addAgent } from './add-agent';
import { addNodes } from './add-nodes';
import type { SetupFacts } from './gather-facts';
import { moveNodeData } from './move-node-data';
import type { Move } from './moves';
import { recordSetup } from './record-setup';
import { removeNodes } from './remove-nodes';
import { replaceFiles } from './replace-files';
import { saveRowsAction } from './save-rows';
import type { SetupInput } from './schemas';
import { sitesList } from './site-words';

/** Context shared by all steps of one change. */
export interface Change extends SetupFacts {
  /** The id of the backup that the run takes. */
  id: string;
  input: SetupInput;
  /** ISO time, from the steady clock, at which the facts were gathered. */
  at: string;
  /** The cluster after the change, including the new contents of its files. */
  after: ResolvedCluster;
  /** Aliases of the nodes that join (`fresh`) and that leave (`leaving`). */
  fresh: Set<string>;
  leaving: Set<string>;
  /** Aliases of the nodes that move to another host. */
  moved: Set<string>;
}

/** Returns a stage with unique keys. The same kinds of steps recur, and keys must be unique within a plan. */
export const keyed = (word: string, at: PlanStage): PlanStage => ({
  ...at,
  key: `${word}-${at.key}`,
  steps: at.steps.map((step) => ({ ...step, key: `${word}-${step.key}` })),
});

/** Returns the current cluster without its unreachable hosts. */
export const living = ({ cluster, silent }: Pick<Change, 'cluster' | 'silent'>): ClusterContext => ({
  ...contextOf(cluster),
  installations: cluster.installations.filter(({ address }) => !silent.includes(address)),
});

/** Returns the changed cluster without its unreachable hosts. */
export const livingAfter = ({ after, silent }: Change): ClusterContext => living({ cluster: after, silent });

/** Returns whether the change creates this installation. It already exists if the cluster has it, or had it before the change being reverted. */
export function isNew(
  { cluster, earlier = [] }: SetupFacts,
  { hostId, dir }: StoredInstallation | ResolvedInstallation,
): boolean {
  return ![...cluster.installations, ...earlier].some((at) => at.hostId === hostId && at.dir === dir);
}

/** Returns the leaving or unreachable controllers. Keeping the old node list is harmless if they never come back. */
function absentOf({ cluster, after, leaving, silent }: Change): string[] | undefined {
  const absent = [
    ...controllersOf(cluster).filter(({ alias, address }) => leaving.has(alias) || silent.includes(address)),
    ...controllersOf(after).filter(({ address }) => silent.includes(address)),
  ];
  return absent.length > 0 ? [...new Set(absent.map(({ alias }) => alias))] : undefined;
}

/** The controllers to query while the cluster still runs unchanged. */
const asked = (change: Change): Setup.ChangingArgs => ({
  clusterId: change.cluster.id,
  controllers: controllersOf(change.cluster),
  absent: absentOf(change),
});

const settingsOf = ({ cluster, nodeChange, documents }: Change) =>
  changedSettings(cluster.spec, nodeChange, documents.find(({ key }) => key === 'cluster.cfg')?.text ?? '');

/** Starts a new agent and registers it with the leader. */
export function addAgentStep(change: Change, at: ResolvedInstallation, node: NodeArgs): PlanStep {
  const requested = change.nodeChange.add.find(({ alias }) => alias === node.alias);
  const args: Setup.AddAgentArgs = { ...asked(change), node, row: requested ? nodeLine(requested) : '' };
  const title = {
    en: `Start ${node.alias} on ${at.address} and add it to the cluster`,
    zh: `在 ${at.address} 上启动 ${node.alias} 并加入集群`,
  };
  return stepOn(at, addAgent, title, args, 2 * MINUTE);
}

/** Registers data and compute nodes with the leader, without starting them. */
export function addNodesStep(change: Change): PlanStep {
  const args: Setup.AddNodesArgs = {
    ...asked(change),
    nodes: change.nodeChange.add.filter(isWorker).map((node) => ({
      ...node,
      role: node.role === 'datanode' ? 'datanode' : 'computenode',
      row: nodeLine(node),
    })),
    // The settings of leaving nodes were removed with those nodes.
    settings: { add: settingsOf(change).add, remove: [] },
  };
  const title = { en: 'Add the nodes through the leader', zh: '通过 leader 添加节点' };
  return clusterStep(addNodes, title, args, 2 * MINUTE);
}

/** Removes stopped nodes through the leader. */
export function removeNodesStep(change: Change): PlanStep {
  const { cluster, leaving } = change;
  const stays = nodesOf(cluster.spec, 'datanode').filter(({ alias }) => !leaving.has(alias));
  const args: Setup.RemoveNodesArgs = {
    ...asked(change),
    nodes: [...ledOf(cluster), ...agentsOf(cluster)].filter(({ alias }) => leaving.has(alias)),
    staying: stays.map(({ alias }) => alias),
    ...(change.findings.some(({ rule }) => rule === 'SETUP-DATA-LOST') && { lost: change.silent }),
    settings: { add: [], remove: settingsOf(change).remove },
  };
  const title = { en: 'Remove the nodes through the leader', zh: '通过 leader 移除节点' };
  return clusterStep(removeNodes, title, args, 2 * MINUTE);
}

/** Saves on the leader the node list that applies from the controllers' next start. */
export function saveRowsStage(change: Change, settings = settingsOf(change)): PlanStage {
  const { nodeChange, cluster } = change;
  const args: Setup.SaveRowsArgs = {
    ...asked(change),
    add: nodeChange.add.map(nodeLine),
    remove: removedNodes(cluster.spec, nodeChange).map(({ alias }) => alias),
    settings,
  };
  const title = { en: 'Ask the leader controller to save the node list', zh: '通过 leader 保存节点列表' };
  return clusterStage(saveRowsAction, title, args, MINUTE, 'save');
}

/** Returns the files of an installation's new agent or controller if `isNew`, otherwise those of the existing ones. */
function filesOf({ fresh }: Change, { agent, controller, files }: ResolvedInstallation, isNew: boolean) {
  const owner = (name: string) => (name === 'agent.cfg' ? agent : controller)?.alias ?? '';
  return Object.entries(files).flatMap(([name, content]) =>
    fresh.has(owner(name)) === isNew ? [{ name, content }] : [],
  );
}

/** Writes the files that a new controller or agent needs in an existing installation. No step if neither is new. */
export function newFilesStep(change: Change, at: ResolvedInstallation): PlanStep[] {
  const files = filesOf(change, at, true);
  if (files.length === 0) return [];
  const { controller } = at;
  const args: Args.ConfigArgs = {
    ...installedAt(at),
    ha: change.cluster.spec.ha,
    ...(controller && change.fresh.has(controller.alias) && { controller: controller.alias }),
    // A returning controller has the Raft group's earlier state and gets the rest from the other controllers.
    ...(change.input.undoes !== undefined && { groupKnown: true }),
    files,
  };
  const title = { en: `Write the configuration on ${at.address}`, zh: `在 ${at.address} 上写入配置文件` };
  return [stepOn(at, writeConfig, title, args, MINUTE)];
}

/** Transfers a node's files to the host that it moves to. */
export function carryStep({ alias, from, to, paths, mounts, disks }: Move): PlanStep[] {
  const node = nodesIn(to).find((each) => each.alias === alias);
  if (!node) return [];
  const title = {
    en: `Copy the data of ${alias} from ${from.address} to ${to.address}`,
    zh: `将 ${alias} 的数据从 ${from.address} 复制到 ${to.address}`,
  };
  const args: Setup.CarryNodeArgs = {
    alias,
    from: hostInstallation(from),
    paths,
    ...(mounts && { mounts }),
    ...(disks && { disks }),
  };
  return [nodeStep(moveNodeData, node, title, args, 30 * MINUTE)];
}

/** Returns a step for each installation that receives plugins, modules or scripts. */
export function copyFilesSteps({ after, customFiles = [] }: Change): PlanStep[] {
  return after.installations.flatMap((at) => {
    const args = customFiles.find((each) => each.hostId === at.hostId && each.args.dir === at.dir)?.args;
    const title = { en: `Copy files to ${at.address}:${at.dir}`, zh: `复制文件到 ${at.address}:${at.dir}` };
    return args && args.sets.length > 0 ? [stepOn(at, copyFiles, title, args, 120 * MINUTE)] : [];
  });
}

/** Prevents a controller or agent that has left a host from starting there at the next boot. */
export function retireStep(node: NodeArgs): PlanStep {
  const title = {
    en: `Disable automatic start of ${node.alias} on ${node.address}`,
    zh: `禁止 ${node.alias} 在 ${node.address} 上自动启动`,
  };
  return nodeStep(disableUnit, node, title, { node, unit: node.start?.unit ?? unitName(node) }, MINUTE);
}

/** Replaces these files of an installation. */
export function filesStep(at: ResolvedInstallation, files: Setup.ReplaceFilesArgs['files']): PlanStep {
  const title = { en: `Update the config files on ${at.address}`, zh: `更新 ${at.address} 上的配置文件` };
  return stepOn(at, replaceFiles, title, { ...installedAt(at), files }, MINUTE);
}

/** The files that list the controllers in the remaining installations. cluster.cfg belongs to the Raft group. */
const REPLACED = new Set(['agent.cfg', 'cluster.nodes']);

/** Replaces an installation's files that list controllers: the agent's `sites` and the copy of the node list. */
export function replaceFilesStep(change: Change, at: ResolvedInstallation): PlanStep[] {
  const files = filesOf(change, at, false).filter(({ name }) => REPLACED.has(name));
  return isNew(change, at) || files.length === 0 ? [] : [filesStep(at, files)];
}

/** Compares the leader's list with the plan and stores it in Deck. */
export function recordStep(change: Change): PlanStep {
  const { input, cluster, nodeChange, after, joining, silent, home } = change;
  const args: Setup.RecordSetupArgs = {
    clusterId: cluster.id,
    controllers: controllersOf(after),
    absent: absentOf(change),
    wish: nodeChange,
    hosts: [...cluster.hosts, ...joining.map(({ id, address }) => ({ id, address }))],
    restart: controllersToRestart(cluster.spec, nodeChange),
    note: input.note,
    revertOf: input.revertOf,
    undoes: input.undoes,
    finishes: change.finish?.of,
    ...(nodeChange.ha && { replaced: removedNodes(cluster.spec, nodeChange) }),
    ...(change.inPlace && { replaced: removedNodes(change.inPlace.from, nodeChange) }),
    ...((home || (nodeChange.ha && input.rehearse && !change.finish)) && { rehearsal: true }),
    ...(silent.length > 0 && { gone: silent }),
    ...(change.ssh?.length && { ssh: change.ssh }),
  };
  const sites = change.inPlace && sitesList(change.inPlace.from, nodeChange);
  const title = sites
    ? { en: `Save in Deck: ${sites.join(', ')}`, zh: `在 Deck 中记录：${sites.join('、')}` }
    : { en: 'Verify the node list and save it in Deck', zh: '回读节点列表，核对并记录' };
  return clusterStep(recordSetup, title, args, MINUTE);
}

import {
  agentsOf,
  type ClusterContext,
  controllersOf,
  ledOf,
  nodesIn,
  type ResolvedInstallation,
  type StoredInstallation,
} from '@/lib/clusters/layout';
import { installedAt, type NodeArgs } from '@/lib/clusters/node';
import { contextOf, type ResolvedCluster } from '@/lib/clusters/resolve-cluster';
import type * as Args from '@/lib/installations/args';
import { hostInstallation } from '@/lib/installations/args';
import { unitName } from '@/lib/installations/process/systemd-unit';
import { nodeStep } from '@/lib/rollout/steps';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, clusterStep, MINUTE, stepOn } from '@/lib/runs/steps';
import { controllersToRestart, removedNodes } from '@/lib/topology/change-nodes';
import { changedSettings, nodeLine } from '@/lib/topology/change-nodes-files';
import { isWorker, nodesOf } from '@/lib/topology/nodes';
import type * as Setup from './args';
import type { SetupFacts } from './gather-facts';
import type { Move } from './moves';
import type { SetupInput } from './schemas';

/** What all steps of one change share. */
export interface Change extends SetupFacts {
  /** For the backup that comes with the run. */
  id: string;
  input: SetupInput;
  /** Steady ISO time of the look. */
  at: string;
  /** The cluster as it is to be, with the texts that its files get. */
  after: ResolvedCluster;
  /** Aliases that join, and those that go. */
  fresh: Set<string>;
  leaving: Set<string>;
  /** Aliases of those that go to another host. */
  moved: Set<string>;
}

/** Returns a stage with keys of its own: the same kinds of steps come again, and no plan has a key twice. */
export const keyed = (word: string, at: PlanStage): PlanStage => ({
  ...at,
  key: `${word}-${at.key}`,
  steps: at.steps.map((step) => ({ ...step, key: `${word}-${step.key}` })),
});

/** The cluster as it is, on hosts that can be worked on. */
export const living = ({ cluster, silent }: Pick<Change, 'cluster' | 'silent'>): ClusterContext => ({
  ...contextOf(cluster),
  installations: cluster.installations.filter(({ address }) => !silent.includes(address)),
});

/** Returns whether a change makes this installation: one that the cluster has, or had before a change that is taken back, is there already. */
export function isNew(
  { cluster, earlier = [] }: SetupFacts,
  { hostId, dir }: StoredInstallation | ResolvedInstallation,
): boolean {
  return ![...cluster.installations, ...earlier].some((at) => at.hostId === hostId && at.dir === dir);
}

/** Who keeps the old list does no harm when it does not come back. */
function absentOf({ cluster, leaving, silent }: Change): string[] | undefined {
  const absent = controllersOf(cluster).filter(
    ({ alias, address }) => leaving.has(alias) || silent.includes(address),
  );
  return absent.length > 0 ? absent.map(({ alias }) => alias) : undefined;
}

/** The controllers to ask while the cluster runs as it is. */
const asked = (change: Change): Setup.ChangingArgs => ({
  clusterId: change.cluster.id,
  controllers: controllersOf(change.cluster),
  absent: absentOf(change),
});

const settingsOf = ({ cluster, nodeChange, documents }: Change) =>
  changedSettings(cluster.spec, nodeChange, documents.find(({ key }) => key === 'cluster.cfg')?.text ?? '');

/** Starts a new agent and has the leader take it in. */
export function addAgentStep(change: Change, at: ResolvedInstallation, node: NodeArgs): PlanStep {
  const requested = change.nodeChange.add.find(({ alias }) => alias === node.alias);
  const args: Setup.AddAgentArgs = { ...asked(change), node, row: requested ? nodeLine(requested) : '' };
  const title = {
    en: `Start ${node.alias} on ${at.address} and add it to the cluster`,
    zh: `在 ${at.address} 上启动 ${node.alias} 并加入集群`,
  };
  return stepOn(at, 'add-agent', title, args, 2 * MINUTE);
}

/** Has the leader take in data and compute nodes, not started yet. */
export function addNodesStep(change: Change): PlanStep {
  const args: Setup.AddNodesArgs = {
    ...asked(change),
    nodes: change.nodeChange.add.filter(isWorker).map((node) => ({
      ...node,
      role: node.role === 'datanode' ? 'datanode' : 'computenode',
      row: nodeLine(node),
    })),
    // Lines of nodes that leave have gone with them.
    settings: { add: settingsOf(change).add, remove: [] },
  };
  const title = { en: 'Add the nodes through the leader', zh: '通过 leader 添加节点' };
  return clusterStep('add-nodes', title, args, 2 * MINUTE);
}

/** Has the leader let stopped nodes go. */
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
  return clusterStep('remove-nodes', title, args, 2 * MINUTE);
}

/** Has the leader keep the list of nodes that counts from the next start of the controllers. */
export function saveRowsStage(change: Change): PlanStage {
  const { nodeChange, cluster } = change;
  const args: Setup.SaveRowsArgs = {
    ...asked(change),
    add: nodeChange.add.map(nodeLine),
    remove: removedNodes(cluster.spec, nodeChange).map(({ alias }) => alias),
    settings: settingsOf(change),
  };
  const title = { en: 'Ask the leader controller to save the node list', zh: '通过 leader 保存节点列表' };
  return clusterStage('save-rows', title, args, MINUTE, 'save');
}

/** The files of an installation that belong to its agent or its controller where that one is new, or else is not. */
function filesOf({ fresh }: Change, { agent, controller, files }: ResolvedInstallation, isNew: boolean) {
  const owner = (name: string) => (name === 'agent.cfg' ? agent : controller)?.alias ?? '';
  return Object.entries(files).flatMap(([name, content]) =>
    fresh.has(owner(name)) === isNew ? [{ name, content }] : [],
  );
}

/** Writes the files that a new controller or agent needs in an installation that is there already; none when neither is new. */
export function newFilesStep(change: Change, at: ResolvedInstallation): PlanStep[] {
  const files = filesOf(change, at, true);
  if (files.length === 0) return [];
  const { controller } = at;
  const args: Args.ConfigArgs = {
    ...installedAt(at),
    ha: change.cluster.spec.ha,
    ...(controller && change.fresh.has(controller.alias) && { controller: controller.alias }),
    // A controller that comes back has what the group held before; it takes the rest from the others.
    ...(change.input.undoes !== undefined && { groupKnown: true }),
    files,
  };
  const title = { en: `Write the configuration on ${at.address}`, zh: `在 ${at.address} 上写入配置文件` };
  return [stepOn(at, 'write-config', title, args, MINUTE)];
}

/** Brings what a node keeps to the host that it moves to. */
export function carryStep({ alias, from, to, paths, mounts }: Move): PlanStep[] {
  const node = nodesIn(to).find((each) => each.alias === alias);
  if (!node) return [];
  const title = {
    en: `Copy the data of ${alias} from ${from.address} to ${to.address}`,
    zh: `将 ${alias} 的数据从 ${from.address} 复制到 ${to.address}`,
  };
  const args: Setup.CarryNodeArgs = { alias, from: hostInstallation(from), paths, ...(mounts && { mounts }) };
  return [nodeStep('carry-node', node, title, args, 24 * 60 * MINUTE)];
}

/** Returns a step for each installation that receives plugins, modules or scripts. */
export function copyFilesSteps({ after, customFiles = [] }: Change): PlanStep[] {
  return after.installations.flatMap((at) => {
    const args = customFiles.find((each) => each.hostId === at.hostId && each.args.dir === at.dir)?.args;
    const title = { en: `Copy files to ${at.address}:${at.dir}`, zh: `复制文件到 ${at.address}:${at.dir}` };
    return args && args.sets.length > 0 ? [stepOn(at, 'copy-files', title, args, 120 * MINUTE)] : [];
  });
}

/** Keeps a controller or agent that has left its host from being started there with the next boot. */
export function retireStep(node: NodeArgs): PlanStep {
  const title = {
    en: `Disable automatic start of ${node.alias} on ${node.address}`,
    zh: `禁止 ${node.alias} 在 ${node.address} 上自动启动`,
  };
  return nodeStep('disable-unit', node, title, { node, unit: node.start?.unit ?? unitName(node) }, MINUTE);
}

/** Replaces these files of an installation. */
export function filesStep(at: ResolvedInstallation, files: Setup.ReplaceFilesArgs['files']): PlanStep {
  const title = { en: `Update the config files on ${at.address}`, zh: `更新 ${at.address} 上的配置文件` };
  return stepOn(at, 'replace-files', title, { ...installedAt(at), files }, MINUTE);
}

/** What names the controllers in installations that stay; cluster.cfg belongs to the Raft group. */
const REPLACED = new Set(['agent.cfg', 'cluster.nodes']);

/** Replaces the files of an installation that name controllers: `sites` of its agent, the copy of the list of nodes. */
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
    ...(nodeChange.ha && { replaced: removedNodes(cluster.spec, nodeChange) }),
    ...((home || (nodeChange.ha && input.rehearse)) && { rehearsal: true }),
    ...(silent.length > 0 && { gone: silent }),
  };
  const title = { en: 'Verify the node list and save it in Deck', zh: '回读节点列表，核对并记录' };
  return clusterStep('record-setup', title, args, MINUTE);
}

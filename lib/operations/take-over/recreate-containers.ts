import { hostInstallation } from '@/lib/cluster/installations/args';
import { pathsOf } from '@/lib/cluster/installations/paths';
import {
  type ClusterContext,
  controllersOf,
  ledOf,
  type ResolvedInstallation,
} from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import type {
  CompareContentsArgs,
  ReplaceFilesArgs,
  SaveRowsArgs,
} from '@/lib/cluster/rollout/node-change-args';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { controllersArgs, STOP_MS } from '@/lib/cluster/rollout/steps';
import { stopStages } from '@/lib/cluster/rollout/stop-stages';
import type { Text } from '@/lib/core/text';
import { nodeLine } from '@/lib/core/topology/change-nodes-files';
import { addressesOutside, containerPaths } from '@/lib/core/topology/compose';
import { isMountable } from '@/lib/core/topology/mountable';
import { compareStage, noteStage } from '@/lib/operations/scaling/plan-controllers';
import { replaceFiles } from '@/lib/operations/scaling/replace-files';
import { saveRowsAction } from '@/lib/operations/scaling/save-rows';
import { keyed } from '@/lib/operations/scaling/steps';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, type Plannable, stage, stageOf, stepOn } from '@/lib/runs/steps';
import { configStep, engineStep, filesWith, projectStep } from '../deploy/deploy-steps';
import { deployContext, distributeStages, groupByHost } from '../deploy/plan';
import {
  type CopyContainersArgs,
  checkContainers,
  copyContainers,
  type EndContainersArgs,
  endContainers,
  type LendAddressesArgs,
  lendAddresses,
} from './old-containers';
import type { Old, Remake } from './recreation-spec';
import { keepSettings } from './settings/keep-settings';

const COPY_MS = 60 * MINUTE;

interface Pair {
  at: ResolvedInstallation;
  old: Old;
  /** The configured directories outside the installation. The review reports those that cannot be mounted. */
  outside: string[];
}

const on = ({ en, zh }: Text, { address }: ResolvedInstallation): Text => ({
  en: `${en} on ${address}`,
  zh: `${address}：${zh}`,
});

/** Stops the nodes of one role on all hosts. */
function endStage(pairs: Pair[], role: EndContainersArgs['role'], title: Text): PlanStage[] {
  const locations = new Map(
    pairs.map(({ at, old }) => [`${at.hostId} ${old.inside}`, { at, dir: old.inside }]),
  );
  const steps = [...locations.values()].flatMap(({ at, dir }) => {
    const here = pairs.filter(({ old }) => old.hostId === at.hostId && old.inside === dir);
    const ids = here.flatMap(({ old }) => (role === 'agent' ? old.agents : (old.controller ?? [])));
    const args: EndContainersArgs = { dir, places: containerPaths(dir), role, containers: ids };
    const step = stepOn(at, endContainers, on(title, at), args, STOP_MS);
    return ids.length > 0 ? [{ ...step, key: `end-${role}@${at.address}` }] : [];
  });
  return stageOf(`end-${role}s`, title, steps);
}

/**
 * Returns the directories that nodes have written to, in containers or on volumes, with their destinations for the
 * new containers.
 */
function copiesOf({ at, old, outside }: Pair, pairs: Pair[]): CopyContainersArgs['copies'] {
  const now = containerPaths(old.inside);
  const then = pathsOf(at);
  const all = [
    { from: now.data, to: then.data },
    { from: now.log, to: then.log },
  ];
  const alias = at.controller?.alias ?? '';
  const isShared = pairs.some(
    (other) => other.at !== at && other.old.hostId === at.hostId && other.old.inside === old.inside,
  );
  const own = isShared ? [{ from: `${now.data}/${alias}`, to: `${then.data}/${alias}` }] : all;
  const unmoved = outside.map((location) => ({ from: location, to: location }));
  const of = (container: string, copies: typeof all) =>
    [...copies, ...unmoved].map((copy) => ({ container, ...copy }));
  return [
    ...(old.controller ? of(old.controller, own) : []),
    ...old.agents.flatMap((agent) => of(agent, all)),
  ];
}

function copyStage(pairs: Pair[], action: Plannable<CopyContainersArgs>, title: Text): PlanStage {
  const steps = pairs.map((pair) => {
    const { at, old, outside } = pair;
    const licence = old.licence ? (old.controller ?? old.agents[0]) : undefined;
    const copies = copiesOf(pair, pairs);
    const args: CopyContainersArgs = {
      ...installedAt(at),
      copies,
      own: { inside: old.inside, outside },
      ...(licence && { licence }),
    };
    return stepOn(at, action, on(title, at), args, COPY_MS);
  });
  return stage(action.name, title, steps);
}

function settingsStage(pairs: Pair[]): PlanStage {
  const title = { en: 'Keep the containers’ own settings', zh: '保留容器原有的设置' };
  const steps = pairs.map(({ at, old: { inside, controller, agents }, outside }) => {
    const services = { controller: controller ? [controller] : [], agent: agents };
    return stepOn(
      at,
      keepSettings,
      on(title, at),
      { project: at.dir, inside, outside, services },
      5 * MINUTE,
    );
  });
  return stage('settings', title, steps);
}

/** New projects are written while the old ones run. */
function prepareStages(
  context: ClusterContext,
  { spec, image, group, documents: final }: Remake,
): PlanStage[] {
  const { owner, installations } = context;
  const cluster = { id: owner.clusterId, name: owner.clusterName, installDir: '', spec };
  const hosts = installations.map(({ hostId, address }) => ({ id: hostId, address }));
  const documents = group?.documents ?? final;
  const input = { cluster, hosts, package: image, licence: { id: '', sha256: '' }, documents };
  const deploying = deployContext(input, installations);
  const groups = groupByHost(installations);
  return [
    stage('check', { en: 'Check the container engine', zh: '检查容器引擎' }, groups.map(engineStep)),
    ...distributeStages(deploying, groups),
    stage(
      'configure',
      { en: 'Write the new Compose projects', zh: '写入新项目（不影响原项目）' },
      installations.flatMap((at) => [configStep(deploying, at), ...projectStep(deploying, at)]),
    ),
  ];
}

/** The files that list nodes. cluster.cfg does not. */
const REPLACED = ['controller.cfg', 'agent.cfg', 'cluster.nodes'];

/**
 * Plans giving a Raft group its new addresses. The group stores its own node list and can change it only while
 * running with the old addresses. So the new controllers first run alone with the old addresses, which are
 * temporarily assigned to the host. Pure.
 */
function regroupStages(context: ClusterContext, { group, spec, documents }: Remake): PlanStage[] {
  const at = context.installations.find(({ hostId }) => hostId === group?.hostId);
  if (!group || !at) return [];
  const controllers = controllersOf(context);
  const lending = (key: string, lend: boolean, title: Text) => {
    const args: LendAddressesArgs = { addresses: group.addresses, lend };
    return stage(key, title, [{ ...stepOn(at, lendAddresses, title, args, MINUTE), key }]);
  };
  const rows: SaveRowsArgs = {
    ...controllersArgs(context),
    add: spec.nodes.map(nodeLine),
    remove: [...spec.nodes.map(({ alias }) => alias), ...group.gone],
    settings: { add: [], remove: [] },
  };
  const save = { en: 'Save the new node addresses on the leader controller', zh: '通过 leader 保存新地址' };
  const replace = { en: 'Update node addresses in the config files', zh: '更新列有节点的配置文件' };
  const files = context.installations.map((each) => {
    const all = Object.entries(filesWith(documents, each)).map(([name, content]) => ({ name, content }));
    const args: ReplaceFilesArgs = {
      ...installedAt(each),
      files: all.filter(({ name }) => REPLACED.includes(name)),
    };
    return stepOn(each, replaceFiles, replace, args, MINUTE);
  });
  return [
    lending('lend', true, {
      en: 'Temporarily assign the controllers’ old IP addresses to the Docker host',
      zh: '临时为主机添加原地址',
    }),
    ...startStages(context, controllers),
    clusterStage(saveRowsAction, save, rows, 2 * MINUTE),
    ...stopStages(context, controllers),
    stage('files', replace, files),
    lending('return', false, { en: 'Remove the temporary addresses', zh: '移除临时地址' }),
  ].map((each) => keyed('regroup', each));
}

/** Returns the cluster with the paths that its nodes report until they are stopped. */
function asNow(context: ClusterContext, pairs: Pair[]): ClusterContext {
  const installations = context.installations.map((at) => {
    const inside = pairs.find((pair) => pair.at === at)?.old.inside;
    if (!inside || !at.controller) return at;
    return { ...at, controller: { ...at.controller, dir: inside, places: containerPaths(inside) } };
  });
  return { ...context, installations };
}

/** Plans recreating containers in Deck's layout: prepare new projects, stop the old containers in order, copy their data, and start new ones from the same image. Pure. */
export function recreateStages(context: ClusterContext, remake: Remake): PlanStage[] {
  const clusterCfg = remake.documents.find(({ key }) => key === 'cluster.cfg')?.text ?? '';
  const pairs = context.installations.flatMap((at) => {
    const old = remake.old.find(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);
    if (!old) return [];
    const configured = addressesOutside({ ...at, files: filesWith(remake.documents, at) }, clusterCfg);
    return [{ at, old, outside: configured.filter(isMountable) }];
  });
  const leading = pairs.find(({ at }) => at.controller)?.at;
  if (!leading) return [];
  const running = ledOf(context).filter(
    ({ alias }) => remake.workers.includes(alias) || remake.workers.includes(''),
  );
  const now = asNow(context, pairs);
  const noted: CompareContentsArgs = {
    ...controllersArgs(context),
    at: hostInstallation(leading),
    nodes: running.filter(({ role }) => role === 'datanode'),
  };
  const room = { en: 'Check disk space', zh: '检查磁盘空间' };
  const copy = { en: 'Copy data from the old containers', zh: '复制原容器写入的数据' };
  return [
    ...prepareStages({ ...context, installations: pairs.map(({ at }) => at) }, remake),
    settingsStage(pairs),
    copyStage(pairs, checkContainers, room),
    noteStage({ ...noted, ...controllersArgs(now), contentsOnly: true }),
    ...(running.length > 0 ? stopStages(now, running) : []),
    ...endStage(pairs, 'agent', { en: 'Stop the agents', zh: '停止代理节点' }),
    ...endStage(pairs, 'controller', { en: 'Stop the controllers', zh: '停止控制节点' }),
    copyStage(pairs, copyContainers, copy),
    ...regroupStages(context, remake),
    ...startStages(context),
    compareStage(noted),
  ];
}

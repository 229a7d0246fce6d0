import { hostInstallation } from '@/lib/cluster/installations/args';
import {
  type ClusterContext,
  controllersOf,
  ledOf,
  nodesIn,
  type ResolvedInstallation,
} from '@/lib/cluster/records/layout';
import { installedAt, type NodeArgs } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import type * as Args from '@/lib/cluster/rollout/node-change-args';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { controllersArgs } from '@/lib/cluster/rollout/steps';
import { heldStopStages, releaseStage, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { clusterCfgOf, keptBy } from '@/lib/operations/metadata-backup/items';
import { backupStages } from '@/lib/operations/metadata-backup/stages';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { compareContents, noteContents } from './compare-contents';
import { inheritFiles } from './inherit-files';
import { earlyServiceStages, finalServiceStages, gettingUnits } from './plan-services';
import { rebuildMetadata, restoreAccounts } from './rebuild-metadata';
import { makeRoom, recallFiles } from './replace-files';
import { type Change, filesStep, keyed, living, livingAfter, retireStep } from './steps';

const LONG_MS = 20 * MINUTE;
const CONFIGURATION = ['controller.cfg', 'agent.cfg', 'cluster.nodes', 'cluster.cfg'];

/** Arguments shared by the steps before and after the switch: the controllers to query and the single controller's location. */
function asking(context: ClusterContext, single: ResolvedInstallation) {
  const nodes = ledOf(context).filter(({ role }) => role === 'datanode');
  return { ...controllersArgs(context), at: hostInstallation(single), nodes };
}

/** Returns the stage that compares the cluster's contents with the recorded counts. */
export const compareStage = (args: Args.CompareContentsArgs): PlanStage =>
  clusterStage(
    compareContents,
    { en: 'Compare databases, tables, rows and users', zh: '核对数据库、表、行数和用户' },
    args,
    LONG_MS,
  );

/** Returns the stage that records the cluster's contents. */
export const noteStage = (args: Args.NoteContentsArgs): PlanStage =>
  clusterStage(
    noteContents,
    { en: 'Count databases, tables, rows and users', zh: '统计数据库、表、行数和用户' },
    args,
    LONG_MS,
  );

/** Returns the stages before and after a full stop that verify that the cluster kept its contents. `before` has the hosts that respond. */
export function proofStages({ after, online, leaving }: Change, before: ClusterContext): PlanStage[][] {
  const stays = ({ hostId }: ResolvedInstallation) => after.hosts.some(({ id }) => id === hostId);
  const at = before.installations.find(stays) ?? before.installations[0];
  if (!at) return [];
  const old = asking(before, at);
  const nodes = old.nodes.filter(({ alias }) => !leaving.has(alias) && (online?.includes(alias) ?? true));
  return [[noteStage({ ...old, nodes, contentsOnly: true })], [compareStage(asking(contextOf(after), at))]];
}

/**
 * Returns the step that moves aside what an earlier controller with the same alias left, so that a new controller
 * does not load it.
 */
function roomStep({ after, fresh }: Change, at: ResolvedInstallation): PlanStep[] {
  const { controller } = at;
  if (!controller || !fresh.has(controller.alias)) return [];
  const paths = { ha: true, documents: [] };
  const args: Args.MakeRoomArgs = {
    paths: keptBy(at, controller.alias, paths, clusterCfgOf(after.installations, paths)),
  };
  const title = {
    en: `Move old metadata of ${controller.alias} aside`,
    zh: `移走 ${controller.alias} 的旧元数据`,
  };
  return [stepOn(at, makeRoom, title, args, MINUTE)];
}

export function inheritStages(
  part: Args.InheritFilesArgs['part'],
  from: NodeArgs,
  heirs: NodeArgs[],
): PlanStage[] {
  const what =
    part === 'keys' ? { en: 'RSA keys', zh: ' RSA 密钥' } : { en: 'scheduled jobs', zh: '定时作业' };
  const steps = heirs.map((to) => {
    const title = { en: `Copy the ${what.en} to ${to.alias}`, zh: `将${what.zh}复制到 ${to.alias}` };
    const step = stepOn(to, inheritFiles, title, { from, to, part }, 2 * MINUTE);
    return { ...step, key: `inherit-${part}@${to.alias}` };
  });
  const title = { en: `Copy the ${what.en} of ${from.alias}`, zh: `复制 ${from.alias} 的${what.zh}` };
  return stageOf(`inherit-${part}`, title, steps);
}

function switchStep(at: ResolvedInstallation): PlanStep {
  const files = Object.entries(at.files).map(([name, content]) => ({ name, content }));
  return filesStep(at, files);
}

function recallStep(at: ResolvedInstallation, of?: string): PlanStep {
  const args: Args.RecallFilesArgs = { ...installedAt(at), names: CONFIGURATION, ...(of && { of }) };
  const title = { en: `Restore the config files on ${at.address}`, zh: `恢复 ${at.address} 上的配置文件` };
  return stepOn(at, recallFiles, title, args, MINUTE);
}

interface Return {
  from: ClusterContext;
  to: ClusterContext;
  single: ResolvedInstallation;
  /** Only processes started after this time count as started. */
  since: string;
  /** The run that replaced the files. Defaults to this run. */
  of?: string;
}

/** The single controller keeps its installation's service, and a stopped container stays stopped. */
function retireStages(from: ClusterContext, single: ResolvedInstallation): PlanStage[] {
  const gone = controllersOf(from).filter(
    ({ hostId, dir, project }) => !project && (hostId !== single.hostId || dir !== single.dir),
  );
  const title = {
    en: 'Disable automatic start of the removed controllers',
    zh: '禁用已移出控制节点的系统服务',
  };
  return stageOf('retire', title, gone.map(retireStep));
}

/** Returns the stages that make the single controller the leader again, with its original files and metadata. */
function returnStages({ from, to, single, since, of }: Return): PlanStage[] {
  const title = { en: 'Restore the original controller’s config files', zh: '恢复原控制节点的配置文件' };
  return [
    ...heldStopStages(from),
    ...stageOf(
      'recall',
      title,
      to.installations.map((at) => recallStep(at, of)),
    ),
    // A rehearsal's controllers never had services.
    ...(of ? retireStages(from, single) : []),
    releaseStage(from),
    ...startStages(to, undefined, since),
    compareStage({ ...asking(to, single), ...(of && { of }) }),
  ].map((at) => keyed('back', at));
}

/** Starts the Raft group and restores the accounts before anything else signs in. */
function firstStart(change: Change, args: Args.RestoreAccountsArgs): PlanStage[] {
  const stages = startStages(contextOf(change.after), undefined, change.at);
  const led = stages.findIndex(({ key }) => key === 'leader') + 1;
  return [...stages.slice(0, led), accountsStage(args), ...stages.slice(led)];
}

const accountsStage = (args: Args.RestoreAccountsArgs): PlanStage =>
  clusterStage(
    restoreAccounts,
    { en: 'Restore users, permissions and function views', zh: '恢复用户、权限和函数视图' },
    args,
    2 * MINUTE,
  );

/**
 * Plans the switch from a single controller to a Raft group. After counting and a backup, the new controllers
 * start empty under new aliases and rebuild the metadata from the data nodes. The counts must match after a
 * full restart. The old controller keeps everything. A rehearsal does the same and then reverts.
 */
export function highAvailabilityStages(change: Change): PlanStage[] {
  const { id, at: since, cluster, after, documents, ha, package: pkg, input } = change;
  const single = cluster.installations.find(
    ({ controller }) => controller && change.leaving.has(controller.alias),
  );
  if (!single?.controller) throw new Error('the cluster has no single controller');
  const before = contextOf(cluster);
  const then = contextOf(after);
  const old = asking(before, single);
  const now = asking(then, single);
  // Only one controller gets the jobs, or each would run several times. They may use files on the old host.
  const heir = now.controllers.find(({ hostId }) => hostId === single.hostId) ?? now.controllers[0];
  if (!heir) throw new Error('no controller would be left');
  const accounts = { clusterId: cluster.id, controllers: now.controllers, at: now.at };
  const rebuild = { en: 'Rebuild the metadata from the data nodes', zh: '从数据节点恢复元数据' };
  const room = { en: 'Move old metadata aside', zh: '移走旧元数据' };
  const files = { en: 'Write the config files of the new controllers', zh: '写入新控制节点的配置文件' };
  return [
    noteStage({ ...old, scheduler: single.controller }),
    ...heldStopStages(before),
    ...backupStages(before, {
      id,
      kind: 'manual',
      consistency: 'stopped',
      version: pkg?.version ?? '',
      programs: false,
      settings: { ha: false, documents, baseDir: ha?.baseDir, located: change.located },
      note: '→ Raft',
    }),
    ...stageOf(
      'room',
      room,
      after.installations.flatMap((at) => roomStep(change, at)),
    ),
    ...inheritStages('keys', single.controller, now.controllers),
    ...stageOf('switch', files, after.installations.map(switchStep)),
    ...(input.rehearse ? [] : earlyServiceStages(change)),
    releaseStage(before),
    ...firstStart(change, accounts),
    clusterStage(rebuildMetadata, rebuild, now satisfies Args.RebuildMetadataArgs, LONG_MS),
    // Rebuilt metadata counts only after it survives a restart. Permissions refer to databases, which exist only now.
    ...[
      ...stopStages(then),
      // Not earlier: a job must not run before its owner and its databases exist.
      ...inheritStages('sysmgmt', single.controller, [heir]),
      ...startStages(then, undefined, since),
      accountsStage(accounts),
    ].map((at) => keyed('again', at)),
    compareStage({ ...now, scheduler: heir }),
    ...(input.rehearse ? returnStages({ from: then, to: before, single, since }) : []),
  ];
}

/** Plans the return to the single controller. If nothing had changed yet, it only starts the stopped nodes. */
export function singleControllerStages(change: Change): PlanStage[] {
  const { after, ha, at: since } = change;
  const to = livingAfter(change);
  const single = after.installations.find((at) => nodesIn(at).some(({ role }) => role === 'controller'));
  if (!single) throw new Error('no controller would be left');
  if (ha?.back && !ha.back.switched) return [releaseStage(to), ...startStages(to)];
  return returnStages({ from: living(change), to, single, since, ...(ha?.back && { of: ha.back.of }) });
}

/** Plans the end of a halted rehearsal or switch that keeps the Raft group. It replaces no file of a node. */
export function finishStages(
  change: Change,
  { of, isCompared }: NonNullable<Change['finish']>,
  record: PlanStage,
): PlanStage[] {
  const { at: since, leader = null, silent } = change;
  const context = livingAfter(change);
  const single = living(change).installations.find(({ controller }) => controller);
  // A rehearsal starts its controllers outside systemd. Without a host, no other controller can be spared.
  const outside = silent.length > 0 ? [] : gettingUnits(change);
  return [
    releaseStage(context),
    ...startStages(context),
    ...(single && !isCompared ? [compareStage({ ...asking(context, single), of })] : []),
    record,
    ...finalServiceStages(change),
    ...(outside.length > 0 ? rollingRestartStages(context, outside, { since, leader }) : []),
  ];
}

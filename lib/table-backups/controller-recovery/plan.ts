import { pathsOf } from '@/lib/cluster/installations/paths';
import { dataHoldersOf, nodesIn } from '@/lib/cluster/records/layout';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { controllersArgs, nodeStep } from '@/lib/cluster/rollout/steps';
import { heldStopStages, releaseStage, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { holdsMetadata, isLaunched } from '@/lib/core/topology/roles';
import { userOf, userStages } from '@/lib/operations/deploy/options/stages';
import { linkStages } from '@/lib/operations/disks/restore-links';
import { refillStages } from '@/lib/operations/rebuild/data-stages';
import { reinstallStages, unitStages } from '@/lib/operations/rebuild/reinstall-stages';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { filesStep, keyed, retireStep } from '@/lib/operations/scaling/steps';
import { backupDirectoryStages } from '@/lib/operations/shared/backup-directories';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf, stepOn } from '@/lib/runs/steps';
import { holdsState } from '@/lib/safety/data-check/rounds';
import { requireGone } from './former-nodes';
import { emptyNodes } from './losses';
import { restoreFiles } from './metadata-copy';
import { collectChunks, compareTables, regainAccount } from './new-controller';
import { recordRecovery } from './record';
import { setAside, setJobsAside } from './set-aside';
import { surroundingStages } from './surroundings';
import { tableStages } from './table-stages';
import type { Recovery, RecoveryCase } from './types';

const FILES_MS = 6 * 60 * MINUTE;

const stampOf = (id: string): string => `recovery-${id.slice(0, 8)}`;

/** A host that still responds must not start the nodes that the spare has taken. */
function fenceStages({ former, formerResponds }: Recovery): PlanStage[] {
  const launched = formerResponds ? former.filter((node) => isLaunched(node) && !node.project) : [];
  return stageOf(
    'retire',
    { en: 'Disable automatic start on the old host', zh: '禁用原主机上的自动启动' },
    launched.map(retireStep),
  );
}

function goneStages({ former }: Recovery): PlanStage[] {
  const title = { en: 'Check that the old nodes are not running', zh: '确认原节点未在运行' };
  const nodes = former.map(({ hostId: _, ...node }) => node);
  return nodes.length > 0 ? [clusterStage(requireGone, title, { nodes }, MINUTE)] : [];
}

function asideStage({ id, input }: RecoveryCase, recovery: Recovery): PlanStage {
  const { after, directories, survivors, repeats } = recovery;
  const lost = emptyNodes(recovery);
  const steps = after.installations
    .flatMap(nodesIn)
    .filter(holdsState)
    .map((node) => {
      const { alias } = node;
      // A node elsewhere that shows no chunks may lack a disk, which the check of its start has to see.
      const isReplaced = input.from === 'tables' && (repeats || survivors.includes(alias));
      const keeps = !holdsMetadata(node) && !lost.includes(alias) && !isReplaced;
      const title = keeps
        ? { en: `Save the files of ${alias}`, zh: `保存 ${alias} 的文件` }
        : { en: `Set aside any files of ${alias}`, zh: `移走 ${alias} 的现有文件` };
      return nodeStep(
        setAside,
        node,
        title,
        { node, keeps, stamp: stampOf(id), directories: directories[alias] ?? [] },
        FILES_MS,
      );
    });
  return stage('aside', { en: 'Protect the remaining files', zh: '保护幸存的文件' }, steps);
}

function copyStages(
  { input }: RecoveryCase,
  { copy, controller: node, rebuilds, survivors, after }: Recovery,
): PlanStage[] {
  if (!copy) return [];
  const kinds = ['sysmgmt', 'keys', ...(input.from === 'metadata' && !rebuilds ? ['dfsMeta'] : [])];
  const isLost = (alias = node.alias): boolean =>
    !survivors.includes(alias) &&
    after.spec.nodes.some((each) => each.alias === alias && each.host === node.address);
  const parts = copy.items
    .filter(({ kind, alias, entries }) => kinds.includes(kind) && entries.length > 0 && isLost(alias))
    .map(({ key, path, kind, alias = node.alias }) => ({
      key,
      path,
      ...(kind === 'sysmgmt' && alias !== node.alias && { ifEmpty: true }),
    }));
  const title = {
    en: `Restore the metadata from ${copy.at.address}`,
    zh: `从 ${copy.at.address} 恢复元数据`,
  };
  return [
    stage('metadata', title, [
      stepOn(node, restoreFiles, title, { id: copy.backup.id, from: copy.at, node, parts }, FILES_MS),
    ]),
  ];
}

function jobStages({ id }: RecoveryCase, { hasKeys, after, directories }: Recovery): PlanStage[] {
  const title = { en: 'Set aside the scheduled jobs', zh: '移走定时作业文件' };
  const nodes = hasKeys ? [] : after.installations.flatMap(nodesIn).filter(({ role }) => role !== 'agent');
  const steps = nodes.map((node) => {
    const known = directories[node.alias]?.find(({ parameter }) => parameter === 'sysmgmt');
    const path = known?.path ?? `${pathsOf(node).data}/${node.alias}/sysmgmt`;
    const jobs = { parameter: 'jobs', path, only: ['job*'] };
    return nodeStep(
      setJobsAside,
      node,
      title,
      { node, keeps: false, stamp: stampOf(id), directories: [jobs] },
      MINUTE,
    );
  });
  return stageOf('jobs', title, steps);
}

/** The agents learn the controller's address from their own files. */
function configStages({ after, controller, former, repeats, rebuilds }: Recovery): PlanStage[] {
  const moves = former.length > 0;
  const steps = after.installations
    .filter(({ hostId }) => hostId === controller.hostId || moves || repeats)
    .map((at) =>
      filesStep(
        at,
        Object.entries(at.files).map(([name, content]) => ({ name, content })),
      ),
    );
  const args = { rebuilds, ...(moves && { spare: { id: controller.hostId, address: controller.address } }) };
  return [
    stage('recovered-files', { en: 'Update the config files', zh: '更新配置文件' }, steps),
    clusterStage(recordRecovery, { en: 'Save the change in Deck', zh: '在 Deck 中记录变更' }, args, MINUTE),
  ];
}

function firstStart({ at }: RecoveryCase, { after, copy }: Recovery): PlanStage[] {
  const context = contextOf(after);
  const stages = startStages(context, undefined, at);
  const title = { en: 'Make sure that Deck can sign in', zh: '确保 Deck 可以登录' };
  const account = clusterStage(
    regainAccount,
    title,
    { ...controllersArgs(context), hasAccounts: copy !== undefined },
    2 * MINUTE,
  );
  return stages.toSpliced(
    stages.findLastIndex(({ key }) => key === 'controllers' || key === 'leader') + 1,
    0,
    account,
  );
}

/** DolphinDB's procedure ends with a restart of the whole cluster. */
function chunkStages({ at }: RecoveryCase, recovery: Recovery, attach: PlanStage[]): PlanStage[] {
  const { after, rebuilds, known, controller } = recovery;
  const context = contextOf(after);
  const collect = { en: 'Collect the list of chunks from the data nodes', zh: '从数据节点收集 chunk 列表' };
  const again = [...stopStages(context), ...startStages(context, undefined, at)].map((each) =>
    keyed('again', each),
  );
  const tables = {
    node: dataHoldersOf(after)[0] ?? controller,
    tables: known.tables,
    ...(rebuilds && { collected: storageOf(after) }),
  };
  return [
    ...(rebuilds
      ? [clusterStage(collectChunks, collect, controllersArgs(context), 20 * MINUTE), ...again]
      : []),
    ...refillStages(after, emptyNodes(recovery)),
    ...attach,
    clusterStage(
      compareTables,
      { en: 'Check that the tables are back', zh: '确认各表已恢复' },
      tables,
      5 * MINUTE,
    ),
  ];
}

/** A spare gets the dedicated user after its files, as any joining host does. */
function hostStages({ after, reinstall, prepared }: Recovery): Record<'install' | 'units', PlanStage[]> {
  const spare = prepared.find(({ on }) => on.dedicatedUser);
  const { host, backupDirectories } = reinstall;
  if (!spare || !host)
    return { install: reinstallStages(after, reinstall), units: unitStages(after, reinstall) };
  return {
    install: [
      ...reinstallStages(after, { ...reinstall, backupDirectories: [], host: { ...host, on: {} } }),
      // The dedicated user may not write where the old paths were.
      ...linkStages(reinstall).map((each) => keyed('early', each)),
      ...userStages([spare]),
      ...backupDirectoryStages(backupDirectories),
    ],
    units: unitStages(after, { ...reinstall, host: { ...host, user: userOf(spare) } }),
  };
}

export function recoveryStages(it: RecoveryCase): PlanStage[] {
  const { recovery } = it.facts;
  if (!recovery) return [];
  const { install, units } = hostStages(recovery);
  const context = contextOf(recovery.after);
  const tables = tableStages(it, recovery);
  const { attach, list } = surroundingStages(recovery);
  return [
    ...install,
    ...tables.fetch,
    ...fenceStages(recovery),
    ...goneStages(recovery),
    ...heldStopStages(context),
    asideStage(it, recovery),
    ...copyStages(it, recovery),
    ...jobStages(it, recovery),
    ...linkStages(recovery.reinstall),
    ...configStages(recovery),
    ...units,
    ...goneStages(recovery).map((each) => keyed('again', each)),
    releaseStage(context),
    ...firstStart(it, recovery),
    ...(it.input.from === 'metadata' ? chunkStages(it, recovery, attach) : [...tables.restore, ...attach]),
    ...list,
  ];
}

import { controllersOf } from '@/lib/cluster/records/layout';
import { groupBy } from '@/lib/core/group-by';
import { replacedName, stagingName, workspaceIn } from '@/lib/core/names/restore-names';
import type { Text } from '@/lib/core/text';
import { formatArgument } from '@/lib/protocols/dolphindb/settings-format';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { MINUTE, type Plannable, stageOf, stepOn } from '@/lib/runs/steps';
import { restoreTableRights, restoreUsers } from './accounts';
import type { DropArgs, PartitionArgs, WorkspaceArgs } from './args';
import type { TableToRestore } from './facts';
import { directoryOf, type RestoreCase, sizeOf } from './findings';
import { restoreBeside } from './load-tables';
import { forgetStages } from './lost-chunks';
import { keepPartitions, replacePartitions, stagePartitions } from './partitions';
import { newNames, savedRights } from './returning-access';
import { attachStages } from './surroundings/attach';
import { gapStages } from './surroundings/result';
import { dropRestoreTables, swapTables } from './swap-tables';
import { copyRestorePoint, deleteRestoreCopy } from './workspace';

/** The time without progress. It is long, because the server reports none while it checks or counts a table. */
export const LONG_STEP_MS = 72 * 60 * MINUTE;

const workspaceOf = ({ cluster, facts }: RestoreCase): WorkspaceArgs => ({
  node: facts.node,
  point: facts.point,
  workspace: workspaceIn(directoryOf(facts), 'restore', cluster.id),
});

/** Returns the name of the table that holds the replaced data, if there is any. */
export const keptName = (it: RestoreCase, { to, exists, liveRows }: TableToRestore): string | undefined =>
  exists && !(it.facts.part.partitions && liveRows === 0) ? replacedName(to.name, it.at) : undefined;

const step = <A extends object>(
  it: RestoreCase,
  action: Plannable<A>,
  title: Text,
  args: NoInfer<A>,
  key = action.name,
): PlanStep => ({
  ...stepOn(it.facts.node, action, title, args, LONG_STEP_MS),
  key,
});

const single = <A extends object>(
  it: RestoreCase,
  action: Plannable<A>,
  title: Text,
  args: NoInfer<A>,
  key = action.name,
): PlanStage[] => stageOf(key, title, [step(it, action, title, args, key)], 1);

function tableStages(it: RestoreCase): PlanStage[] {
  const { node, targets } = it.facts;
  const databases = [...groupBy(targets, ({ from }) => from)].map(([database, all]) => ({
    database,
    target: it.input.newDatabase ?? database,
    tables: all.map((each) => ({ ...each, staging: stagingName(each.to.name, it.id) })),
  }));
  const loads = databases.map(({ database, target, tables }) => {
    const title = { en: `Restore and verify the tables of ${target}`, zh: `恢复并校验 ${target} 的表` };
    const names = tables.map(({ table, staging }) => ({ name: table.name, staging }));
    const args = { ...workspaceOf(it), database, target, tables: names };
    return step(it, restoreBeside, title, args, `restore-tables:${database}`);
  });
  const swaps = databases.map(({ database, target, tables }) => {
    const title = { en: `Rename the tables of ${target}`, zh: `重命名 ${target} 的表` };
    const names = tables.map((each) => ({
      name: each.to.name,
      staging: each.staging,
      replaced: keptName(it, each),
    }));
    return step(it, swapTables, title, { node, target, tables: names }, `swap:${database}`);
  });
  return [
    ...stageOf(
      'restore',
      { en: 'Restore under temporary names and verify', zh: '以临时表名恢复并校验' },
      loads,
      1,
    ),
    ...forgetStages(it.cluster, it.facts.lostChunks),
    ...stageOf('swap', { en: 'Switch to the restored tables', zh: '切换到恢复后的表' }, swaps, 1),
  ];
}

function partitionStages(
  it: RestoreCase,
  { from, table, to, versions }: TableToRestore,
  partitions: string[],
): PlanStage[] {
  const args: PartitionArgs = {
    ...workspaceOf(it),
    database: from,
    table: table.name,
    partitions,
    target: to,
    staging: stagingName(to.name, it.id),
    replaced: replacedName(to.name, it.at),
    ...(it.input.discardReplaced && { reviewedState: versions }),
  };
  const stage = { en: 'Restore into a temporary table and verify', zh: '恢复到临时表并校验' };
  const drop = { en: 'Drop the temporary table', zh: '删除临时表' };
  const keep = {
    en: 'Copy the partitions that will be overwritten to a separate table',
    zh: '将现有分区另存为一张表',
  };
  const replace = { en: 'Overwrite the partitions and verify', zh: '覆盖分区并校验' };
  const temporary = { node: args.node, tables: [{ ...to, name: args.staging }] };
  return [
    ...single(it, stagePartitions, stage, args),
    ...(it.input.discardReplaced ? [] : single(it, keepPartitions, keep, args)),
    ...single(it, replacePartitions, replace, args),
    ...single(it, dropRestoreTables, drop, temporary, 'drop-temporary'),
  ];
}

function rightsStages(it: RestoreCase): PlanStage[] {
  const { node, targets, manifest, access } = it.facts;
  const saved = access?.rights ?? savedRights(it.facts);
  const rights = [...it.facts.rights, ...saved.filter(({ allowed }) => !allowed || it.input.includeGrants)];
  if (rights.length === 0) return [];
  const tables = targets.flatMap(({ to, exists }) =>
    exists ? { ...to, replaced: replacedName(to.name, it.at) } : [],
  );
  const source = {
    clusterId: manifest.cluster.id,
    names: newNames(it.facts),
    ...(!access && { takenAt: manifest.takenAt }),
  };
  const args = { controllers: controllersOf(it.cluster), rights, source, kept: { node, tables } };
  return single(it, restoreTableRights, { en: 'Reapply table permissions', zh: '重新设置表权限' }, args);
}

export function planRestore(it: RestoreCase): PlanStage[] {
  const { input, facts } = it;
  const { node, part, targets, leftovers, surroundings } = facts;
  const [first] = targets;
  const dropping = (key: string, title: Text, tables: DropArgs['tables']) =>
    tables.length > 0 ? single(it, dropRestoreTables, title, { node, tables }, key) : [];
  const discarded = targets.flatMap((target) => {
    const name = input.discardReplaced && !part.partitions && keptName(it, target);
    return name ? [{ ...target.to, name, reviewedState: target.versions?.[''] }] : [];
  });
  const copy = { en: 'Copy the backup files and check their hashes', zh: '复制备份文件并校验哈希' };
  const users = { en: 'Add missing users and permissions', zh: '添加缺少的用户和权限' };
  const format = formatArgument(facts.manifest.serverVersion, facts.serverVersion);
  const settings = { ...workspaceOf(it), ...(format && { format }), controllers: controllersOf(it.cluster) };
  return [
    ...single(it, copyRestorePoint, copy, { ...workspaceOf(it), part, sizeBytes: sizeOf(facts) }),
    ...dropping(
      'drop-leftovers',
      { en: 'Drop leftover temporary tables', zh: '删除遗留的临时表' },
      leftovers,
    ),
    ...(part.partitions && first ? partitionStages(it, first, part.partitions) : tableStages(it)),
    // Names and users first, because permissions refer to them.
    ...attachStages(node, surroundings?.wanted.names ?? []),
    ...(input.includeSettings ? single(it, restoreUsers, users, settings) : []),
    ...rightsStages(it),
    ...dropping('drop-replaced', { en: 'Drop the replaced tables', zh: '删除被替换的表' }, discarded),
    ...single(
      it,
      deleteRestoreCopy,
      { en: 'Delete the copied files', zh: '删除复制的文件' },
      workspaceOf(it),
    ),
    ...(surroundings ? gapStages(node, surroundings.wanted) : []),
  ];
}

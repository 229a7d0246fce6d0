import { closeAfter } from '@/lib/closing';
import { shell } from '@/lib/commands/quote';
import { restorePartitionCall, restoreTableCall, savePartitionsCall } from '@/lib/dolphindb/table-restore';
import type { TableName } from '@/lib/dolphindb/tables';
import { NodeLink } from '@/lib/restore-points/node-job';
import type { Action, ActionContext } from '@/lib/runs/action';
import { counted, type Text } from '@/lib/text';
import { PartitionArgs } from './args';
import { savedDatabase } from './load-tables';
import { expectedRows, requireRows, storedRows } from './verify-rows';

/*
 * DolphinDB cannot rename partitions into place. So Deck first restores them into a temporary table, which verifies
 * the backup, then copies the live ones into a separate table, and only then overwrites them.
 */

const rowsIn = (ctx: ActionContext, { dataNodes, partitions }: PartitionArgs, table: TableName) =>
  storedRows(ctx.clusterId, dataNodes, table, (partitions[0] ?? '').split('/').length - 1);

/** Copies partitions of the live table into a new table, through a backup. The server thereby reproduces every detail of the schema. */
async function cloneLive(
  link: NodeLink,
  { workspace, target }: PartitionArgs,
  paths: string[],
  name: string,
) {
  const saved = { ...target, dir: `${workspace}/${name}` };
  await link.runJob({ call: savePartitionsCall(saved, paths), resource: workspace });
  await link.runJob({ call: restoreTableCall(saved, { ...target, name }), resource: workspace });
}

async function restoreInto(ctx: ActionContext, link: NodeLink, args: PartitionArgs, to: TableName) {
  const { workspace, partitions } = args;
  const database = await savedDatabase(ctx, args);
  const table = database.tables.find(({ name }) => name === args.table);
  if (!table) throw new Error(`the manifest has no table ${args.table}`);
  const from = { dir: `${workspace}/${database.dir}`, database: database.path, name: table.name };
  for (const [i, partition] of partitions.entries()) {
    await link.runJob({ call: restorePartitionCall(from, partition, to), resource: workspace });
    ctx.progress(i + 1, partitions.length, 'chunks');
  }
  requireRows(to, expectedRows(table), await rowsIn(ctx, args, to), partitions);
  return {
    en: `${to.name}: restored ${counted(partitions.length, 'partition')}. The rows match the restore point.`,
    zh: `${to.name}：已恢复 ${partitions.length} 个分区，行数与恢复点一致。`,
  };
}

function partitionAction(
  name: string,
  commands: (args: PartitionArgs) => string[],
  work: (ctx: ActionContext, link: NodeLink, args: PartitionArgs) => Promise<Text>,
): Action<PartitionArgs> {
  return {
    name,
    args: PartitionArgs,
    describe: (args) => ({ commands: commands(args) }),
    apply: async (ctx, args) =>
      ctx.log(await closeAfter(new NodeLink(ctx, args.node), (link) => work(ctx, link, args))),
  };
}

const restoreCommands = (
  { node, workspace, database, table, partitions, target }: PartitionArgs,
  into: string,
) =>
  partitions.map(
    (path) =>
      shell`# on ${node.alias}: restore("${workspace}/data/…", "${database}", "${table}", "%${path}", true, loadTable("${target.database}", "${into}"), true, false)`,
  );

export const stagePartitions = partitionAction(
  'stage-partitions',
  (args) => [
    shell`# on ${args.node.alias}: create ${args.staging} from a backup of the smallest partition of ${args.target.name}`,
    ...restoreCommands(args, args.staging),
  ],
  async (ctx, link, args) => {
    const live = [...(await rowsIn(ctx, args, args.target)).rows];
    // The selected partitions may be unreadable, which is often why they are restored.
    const isSelected = (path: string) => Number(args.partitions.includes(path));
    live.sort(([a, rowsA], [b, rowsB]) => isSelected(a) - isSelected(b) || rowsA - rowsB);
    const smallest = live.slice(0, 1).map(([path]) => path);
    await cloneLive(link, args, smallest, args.staging);
    return restoreInto(ctx, link, args, { ...args.target, name: args.staging });
  },
);

export const keepPartitions = partitionAction(
  'keep-partitions',
  ({ node, target, replaced }) => [
    shell`# on ${node.alias}: back up the selected partitions of ${target.name}, and restore them as ${replaced}`,
  ],
  async (ctx, link, args) => {
    const { target, replaced, partitions } = args;
    const before = await rowsIn(ctx, args, target);
    // A node that is down may hold the only replica of a partition.
    const paths = before.silent.length > 0 ? partitions : partitions.filter((path) => before.rows.has(path));
    if (paths.length === 0) return { en: 'The selected partitions hold no rows.', zh: '所选分区没有数据。' };
    await cloneLive(link, args, paths, replaced);
    const kept = await rowsIn(ctx, args, { ...target, name: replaced });
    requireRows(target, kept.rows, await rowsIn(ctx, args, target), partitions);
    return {
      en: `Deck saved the current rows of the selected partitions to a separate table, ${replaced}.`,
      zh: `所选分区的现有数据已保存到表 ${replaced}。`,
    };
  },
);

export const replacePartitions = partitionAction(
  'replace-partitions',
  (args) => restoreCommands(args, args.target.name),
  (ctx, link, args) => restoreInto(ctx, link, args, args.target),
);

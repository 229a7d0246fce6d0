import { longRunning } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { replacedName } from '@/lib/core/names/restore-names';
import { counted } from '@/lib/core/text';
import {
  dropTable,
  restoreTableCall,
  savePartitionsCall,
  tableExists,
} from '@/lib/protocols/dolphindb/table-restore';
import type { ActionContext } from '@/lib/runs/action';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import type { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import type { PartitionArgs } from './args';
import { denialsOn, presentDenials, withDenials } from './copy-denials';
import { certainState, requireUnreplicated } from './guard';
import type { Journal, Saved } from './journal';
import { showRestored } from './load-tables';
import { partitionIn, type TableState } from './table-state';
import { type RowRule, requireRows, rowsFit } from './verify-rows';

/** One step of a partition restore. */
export interface PartitionWork {
  ctx: ActionContext;
  link: NodeLink;
  args: PartitionArgs;
  journal: Journal;
  /** The table in the restore point, and its directory in the workspace. */
  table: ManifestTable;
  dir: string;
  levels: number;
  rule: RowRule;
}

/** Copies partitions of the live table into a new table, through a backup. The server thereby reproduces every detail of the schema. */
export async function cloneLive({ ctx, link, args }: PartitionWork, paths: string[], name: string) {
  const { node, workspace, target } = args;
  const saved = { ...target, dir: `${workspace}/${name}` };
  const options = longRunning(ctx);
  const clear = async () => (await ctx.connect(node.hostId)).exec(shell`rm -rf ${saved.dir}`, options);
  await clear();
  await link.runJob({ call: savePartitionsCall(saved, paths), resource: workspace });
  const copy = { ...target, name };
  await withDenials(ctx, denialsOn(copy, target, await presentDenials(ctx)), () =>
    link.runJob({ call: restoreTableCall(saved, copy), resource: workspace }, () =>
      showRestored(ctx, link, { done: 0, inJob: paths.length, all: paths.length }),
    ),
  );
  await clear();
}

/** True if the partition is as it was saved, or as it was when the user chose to discard it. */
export function mayOverwrite({ args, journal }: PartitionWork, path: string, state: TableState): boolean {
  const { version, isWritten } = partitionIn(state, path);
  return !isWritten && [journal.saved.get(path)?.version, args.reviewedState?.[path]].includes(version);
}

/** Forgets the copies that a user has dropped or emptied since they were made. */
export async function checkCopies({ ctx, args, journal, levels, rule }: PartitionWork): Promise<void> {
  for (const name of new Set([...journal.saved.values()].flatMap(({ table }) => table ?? []))) {
    const state = await certainState(ctx, { ...args.target, name }, levels);
    for (const [path, { table, rows }] of journal.saved)
      if (table === name && !rowsFit(rule, rows, partitionIn(state, path))) journal.saved.delete(path);
  }
}

/** An earlier copy is never written to again, because it may be the only one of some rows. */
async function freeName({ link, args: { target, replaced } }: PartitionWork): Promise<string> {
  const start = Date.now();
  for (let i = 0; ; i++) {
    const name = i === 0 ? replaced : replacedName(target.name, new Date(start + i * 1000).toISOString());
    if (!(await link.ask((session) => tableExists(session, { ...target, name })))) return name;
  }
}

/** Drops a kept table that was never completed. */
export async function dropUnfinished({ link, args, journal }: PartitionWork): Promise<void> {
  const name = journal.filling;
  if (!name) return;
  await link.ask((session) => dropTable(session, { ...args.target, name }));
  await journal.add({ saved: {} });
}

/** Copies every partition that is still to be overwritten and has no current copy into a new kept table. */
export async function saveChanged(work: PartitionWork): Promise<void> {
  const { ctx, link, args, journal, levels, rule } = work;
  const { target, partitions } = args;
  await link.ask((session) => requireUnreplicated(session, target.database));
  // Read before the copy, so that a write during the copy counts as not saved.
  const before = await certainState(ctx, target, levels);
  await dropUnfinished(work);
  const due = partitions.filter((path) => !journal.restored.has(path) && !mayOverwrite(work, path, before));
  const paths = due.filter((path) => partitionIn(before, path).hasReplica);
  const saved: Record<string, Saved> = {};
  for (const path of due) saved[path] = { version: partitionIn(before, path).version, rows: 0 };
  if (paths.length === 0) return journal.add({ saved });
  const name = await freeName(work);
  await journal.add({ filling: name });
  await cloneLive(work, paths, name);
  const kept = await certainState(ctx, { ...target, name }, levels);
  const after = await certainState(ctx, target, levels);
  const rows = new Map(paths.map((path) => [path, partitionIn(after, path).rows]));
  const unchanged = paths.filter((path) => partitionIn(after, path).version === saved[path]?.version);
  requireRows({ ...target, name }, rule, rows, kept, unchanged);
  for (const path of paths)
    saved[path] = {
      version: partitionIn(before, path).version,
      table: name,
      rows: partitionIn(kept, path).rows,
    };
  await journal.add({ saved });
  const list = paths.slice(0, 10);
  const more = paths.length > list.length ? '…' : '';
  ctx.log({
    en: `Deck saved the current rows of ${counted(paths.length, 'partition')} (${list.join(', ')}${more}) to a separate table, ${name}.`,
    zh: `${paths.length} 个分区（${list.join('、')}${more}）的现有数据已保存到表 ${name}。`,
  });
}

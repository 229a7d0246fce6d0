import { closeAfter } from '@/lib/core/async/closing';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { callAndReply, cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { originalName } from '@/lib/core/names/restore-names';
import { counted } from '@/lib/core/text';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { dropTable, restoredSoFar, restoreTableCall } from '@/lib/protocols/dolphindb/table-restore';
import { countRows, type TableName } from '@/lib/protocols/dolphindb/tables';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { SKIPPED, skippable } from '@/lib/runs/wait';
import type { ManifestDatabase, ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { LoadArgs, type TableRight } from './args';
import { denialsOn, restoreDenials, withDenials } from './copy-denials';
import { requireUnreplicated } from './guard';
import { noteRestored, noteRestoredRows } from './restored-tables';
import { partitionsIn, total } from './select';
import { watchingDisks } from './space-watch';
import { tableState } from './table-state';
import { expectedRows, requireRows, rowRuleOf, rowsDiffer } from './verify-rows';
import { workspaceManifest } from './workspace';

type Source = Pick<LoadArgs, 'node' | 'workspace' | 'point' | 'database'>;

/** Returns the step's database from the manifest. */
export async function savedDatabase(ctx: ActionContext, args: Source): Promise<ManifestDatabase> {
  const found = (await workspaceManifest(ctx, args)).databases.find(({ path }) => path === args.database);
  if (!found) throw new Error(`the manifest has no database ${args.database}`);
  return found;
}

/** Compares each partition with the manifest, and then queries the table as a client would. Returns the stored rows. */
async function verify(
  ctx: ActionContext,
  link: NodeLink,
  { database: path, point }: Source,
  table: ManifestTable,
  to: TableName,
): Promise<number> {
  const rule = await link.ask((session) => rowRuleOf(session, to));
  const found = await tableState(ctx.clusterId, to, table.partitionedBy.length);
  const rows = total(table.partitions, 'rows');
  const stored = [...found.partitions.values()].reduce((sum, each) => sum + each.rows, 0);
  const { silent, unknown } = found.unseen;
  if (rule === 'exact' && rows > 0 && stored + silent.length + unknown.length === 0)
    throw unreadableReply('getTabletsMeta', 'no rows');
  requireRows(to, rule, expectedRows(table), found);
  const queried = await link.ask((session) => countRows(session, to, { timeoutMs: ctx.step.timeoutMs }));
  if (queried === undefined)
    ctx.log({
      en: `${table.name} has too many partitions for one query, so Deck checked each partition but did not run count(*).`,
      zh: `${table.name} 的分区数超过单次查询的上限，Deck 已逐个分区核对，未执行 count(*)。`,
    });
  else if (rule === 'exact' ? queried !== rows : queried > rows)
    throw rowsDiffer(to, [`count(*): expected ${rows} rows, found ${queried}`]);
  if (to.database === path)
    await noteRestored(ctx.runId, { path, name: table.name, pointId: point.id, ...found.identity });
  return stored;
}

/** If the partitions cannot be compared, the same number of rows in all is proof enough. Otherwise throws `error`. */
async function verifyTotal(
  ctx: ActionContext,
  link: NodeLink,
  table: ManifestTable,
  to: TableName,
  error: unknown,
): Promise<undefined> {
  const untold = cannotTellOf(error);
  if (!untold) throw error;
  const rows = total(table.partitions, 'rows');
  const queried = await link.ask((session) => countRows(session, to, { timeoutMs: ctx.step.timeoutMs }));
  if (queried === undefined) throw error;
  // Engines with keys count a duplicate once.
  if (queried > 0 && queried < rows && table.engine !== 'OLAP') throw error;
  if (queried !== rows) throw rowsDiffer(to, [`count(*): expected ${rows} rows, found ${queried}`]);
  await noteRestoredRows(ctx.runId, to, rows);
  ctx.log({
    en: `${table.name}: restored ${counted(rows, 'row')}, as many as the restore point has. Deck could not compare each partition. ${callAndReply(untold)}`,
    zh: `${table.name}：已恢复 ${rows} 行，与恢复点一致。Deck 未能逐个分区核对。${callAndReply(untold)}`,
  });
  return undefined;
}

const sameRows = ({ name }: ManifestTable): Wait => ({
  name: `rows ${name}`,
  what: { en: `proof that ${name} has the row counts of its backup`, zh: `确认 ${name} 的行数与备份一致` },
  risk: {
    en: 'The restored table may have missing or extra rows. If it replaces a live table, clients will read those rows.',
    zh: '恢复的表可能缺少或多出数据。若用它替换现有的表，客户端将读到这些数据。',
  },
});

/** Shows the progress of the running restore job, which has `inJob` of `all` partitions and follows those `done`. */
export async function showRestored(
  ctx: ActionContext,
  link: NodeLink,
  { done, inJob, all }: Record<'done' | 'inJob' | 'all', number>,
): Promise<void> {
  const written = await link.ask(restoredSoFar).catch((error: unknown) => {
    if (!isDdbError(error)) throw error;
    return 0;
  });
  if (written > 0) ctx.progress(done + Math.min(written, inJob), all, 'chunks');
}

/** Restores tables one by one and verifies each. `nameOf` returns where a table goes, and `denialsOf` who may not read it. Throws the errors of `runJob` and `requireRows`. */
export async function loadTables(
  ctx: ActionContext,
  link: NodeLink,
  args: Source,
  database: ManifestDatabase,
  nameOf: (table: ManifestTable) => TableName,
  denialsOf: (table: ManifestTable, to: TableName) => TableRight[],
): Promise<void> {
  const dir = `${args.workspace}/${database.dir}`;
  const all = partitionsIn([database]).length;
  let done = 0;
  for (const table of database.tables) {
    const to = nameOf(table);
    const call = restoreTableCall({ dir, database: database.path, name: table.name }, to);
    const showProgress = () => showRestored(ctx, link, { done, inJob: table.partitions.length, all });
    const beforeSubmit = () => link.ask((session) => requireUnreplicated(session, to.database));
    await withDenials(ctx, denialsOf(table, to), () =>
      link.runJob({ call, resource: args.workspace, beforeSubmit }, showProgress),
    );
    const stored = await skippable(ctx, sameRows(table), (waiting) =>
      verify(waiting, link, args, table, to).catch((error: unknown) =>
        verifyTotal(waiting, link, table, to, error),
      ),
    ).catch(async (error: unknown) => {
      // The server would skip partitions that look unchanged, so a retry has to start from nothing.
      if (isAppError(error) && error.code === 'RESTORE-ROWS')
        await link.ask((session) => dropTable(session, to));
      throw error;
    });
    const partitions = table.partitions.length;
    const rows = total(table.partitions, 'rows');
    done += partitions;
    ctx.progress(done, all, 'chunks');
    if (stored === SKIPPED || stored === undefined) continue;
    await noteRestoredRows(ctx.runId, to, stored);
    ctx.log(
      stored < rows
        ? {
            en: `${table.name}: restored all ${counted(partitions, 'partition')}. They hold ${stored} of the backup’s ${rows} rows; the ${table.engine} engine drops duplicates and deleted rows when it merges files.`,
            zh: `${table.name}：已恢复全部 ${partitions} 个分区，现有 ${stored} 行，备份中为 ${rows} 行；${table.engine} 引擎合并文件时会清除重复行和已删除的行。`,
          }
        : {
            en: `${table.name}: restored ${counted(rows, 'row')} in ${counted(partitions, 'partition')}. Every partition matches the restore point.`,
            zh: `${table.name}：已恢复 ${partitions} 个分区，共 ${rows} 行。各分区行数均与恢复点一致。`,
          },
    );
  }
}

/** Restores tables under temporary names, beside the live ones. */
export const restoreBeside: Action<LoadArgs> = {
  name: 'restore-tables',
  impact: 'disruptive',
  pausableAfterMs: 0,
  args: LoadArgs,
  describe: ({ node, workspace, database, target, tables }) => ({
    commands: tables.map(
      ({ name, staging }) =>
        shell`# on ${node.alias}: restoreTable("${workspace}/data/…", "${database}", "${name}", "${target}", "${staging}"), then compare the rows of each partition`,
    ),
  }),
  async apply(ctx, args) {
    const staging = new Map(args.tables.map((table) => [table.name, table.staging]));
    const saved = await savedDatabase(ctx, args);
    const tables = saved.tables.filter(({ name }) => staging.has(name));
    const nameOf = ({ name }: ManifestTable) => ({
      database: args.target,
      name: staging.get(name) as string,
    });
    const denials = await restoreDenials(ctx);
    const denialsOf = (_: ManifestTable, to: TableName) =>
      denialsOn(to, { ...to, name: originalName(to.name) }, denials);
    const load = (watched: ActionContext) =>
      closeAfter(new NodeLink(watched, args.node), (link) =>
        loadTables(watched, link, args, { ...saved, tables }, nameOf, denialsOf),
      );
    await watchingDisks(ctx, load, () =>
      closeAfter(new NodeLink(ctx, args.node, 0), async (link) => {
        await link.endJobs(args.workspace);
        for (const table of tables) await link.ask((session) => dropTable(session, nameOf(table)));
        ctx.log({ en: 'Dropped the temporary tables of this step.', zh: '已删除此步骤的临时表。' });
      }),
    );
  },
};

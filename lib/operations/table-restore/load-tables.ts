import { closeAfter } from '@/lib/closing';
import { shell } from '@/lib/commands/quote';
import { isDdbError } from '@/lib/dolphindb/errors';
import { dropTable, restoredSoFar, restoreTableCall } from '@/lib/dolphindb/table-restore';
import { countRows, type TableName } from '@/lib/dolphindb/tables';
import { isAppError } from '@/lib/errors';
import type { ManifestDatabase, ManifestTable } from '@/lib/restore-points/manifest';
import { NodeLink } from '@/lib/restore-points/node-job';
import type { Action, ActionContext } from '@/lib/runs/action';
import { counted } from '@/lib/text';
import { LoadArgs } from './args';
import { partitionsIn, total } from './select';
import { expectedRows, requireRows, rowsDiffer, storedRows } from './verify-rows';
import { workspaceManifest } from './workspace';

type Source = Pick<LoadArgs, 'node' | 'workspace' | 'point' | 'dataNodes' | 'database'>;

/** Returns the step's database from the manifest. */
export async function savedDatabase(ctx: ActionContext, args: Source): Promise<ManifestDatabase> {
  const found = (await workspaceManifest(ctx, args)).databases.find(({ path }) => path === args.database);
  if (!found) throw new Error(`the manifest has no database ${args.database}`);
  return found;
}

/** Compares each partition with the manifest, and then queries the table as a client would. */
async function verify(ctx: ActionContext, link: NodeLink, args: Source, table: ManifestTable, to: TableName) {
  const found = await storedRows(ctx.clusterId, args.dataNodes, to, table.partitionedBy.length);
  requireRows(to, expectedRows(table), found);
  const rows = total(table.partitions, 'rows');
  const queried = await link.ask((session) => countRows(session, to, { timeoutMs: ctx.step.timeoutMs }));
  // The other engines drop duplicates when they are queried, so they may return fewer rows than they store.
  const fits = table.engine === 'OLAP' ? queried === rows : queried <= rows && queried > 0 === rows > 0;
  if (!fits) throw rowsDiffer(to, [`count(*): expected ${rows} rows, found ${queried}`]);
}

/** Restores tables one by one and verifies each. `nameOf` returns where a table goes. Throws the errors of `runJob` and `requireRows`. */
export async function loadTables(
  ctx: ActionContext,
  link: NodeLink,
  args: Source,
  database: ManifestDatabase,
  nameOf: (table: ManifestTable) => TableName,
): Promise<void> {
  const dir = `${args.workspace}/${database.dir}`;
  const all = partitionsIn([database]).length;
  let done = 0;
  for (const table of database.tables) {
    const to = nameOf(table);
    const call = restoreTableCall({ dir, database: database.path, name: table.name }, to);
    const showProgress = async () => {
      const written = await link.ask(restoredSoFar).catch((error: unknown) => {
        if (!isDdbError(error)) throw error;
        return 0;
      });
      if (written > 0) ctx.progress(done + Math.min(written, table.partitions.length), all, 'chunks');
    };
    await link.runJob({ call, resource: args.workspace }, showProgress);
    try {
      await verify(ctx, link, args, table, to);
    } catch (error) {
      // The server would skip partitions that look unchanged, so a retry has to start from nothing.
      if (isAppError(error) && error.code === 'RESTORE-ROWS')
        await link.ask((session) => dropTable(session, to));
      throw error;
    }
    const [partitions, rows] = [table.partitions.length, total(table.partitions, 'rows')];
    done += partitions;
    ctx.progress(done, all, 'chunks');
    ctx.log({
      en: `${table.name}: restored ${counted(rows, 'row')} in ${counted(partitions, 'partition')}. Every partition matches the restore point.`,
      zh: `${table.name}：已恢复 ${partitions} 个分区，共 ${rows} 行。各分区行数均与恢复点一致。`,
    });
  }
}

/** Restores tables under temporary names, beside the live ones. */
export const restoreBeside: Action<LoadArgs> = {
  name: 'restore-tables',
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
    await closeAfter(new NodeLink(ctx, args.node), (link) =>
      loadTables(ctx, link, args, { ...saved, tables }, ({ name }) => ({
        database: args.target,
        name: staging.get(name) as string,
      })),
    );
  },
};

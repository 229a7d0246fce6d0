import 'server-only';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { flushCache } from '@/lib/protocols/dolphindb/table-backups';
import { tableSchema } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { serverVersionOf } from '@/lib/runs/waivers';
import type { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { selectedTables, userDatabases } from '@/lib/table-backups/restore-points/selection';
import type { DatabaseArgs } from './args';
import type { TableShape } from './work-state';

const CONNECT_MS = 5000;

/** Runs `work` on a data node. Returns undefined if the node is down. */
export async function ifRunning<T>(
  clusterId: string,
  node: NodeArgs,
  work: (session: DdbSession) => Promise<T>,
): Promise<T | undefined> {
  try {
    return await onNode(node, await consoleAccount(clusterId, [node]), CONNECT_MS, work);
  } catch (error) {
    if (isDdbError(error, 'DDB-UNREACHABLE', 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-NOT-READY')) return undefined;
    throw error;
  }
}

/** Returns the server's version, or the one that Deck has recorded if the server cannot tell. */
export async function serverVersion(session: DdbSession, clusterId: string): Promise<string> {
  try {
    return (await version(session)).number;
  } catch (error) {
    const recorded = cannotTellOf(error) && (await serverVersionOf(clusterId));
    if (!recorded) throw error;
    return recorded;
  }
}

/** Returns the selected tables as they are now. `whole` is true if the database has no others. `databases` are all the server's. */
export function liveTables(
  link: NodeLink,
  { database, tables }: DatabaseArgs,
): Promise<{ tables: TableShape[]; whole: boolean; databases: string[] }> {
  return link.ask(async (session) => {
    const options = { timeoutMs: MINUTE };
    const all = await treeWithoutSystemTables(session, options);
    const tree = all.filter(({ path }) => path === database);
    const names = userDatabases(tree, database).flatMap((entry) =>
      selectedTables([{ database, tables }], entry),
    );
    const shapes = await readEach(session, names, async (each, name): Promise<TableShape> => {
      const shape = await tableSchema(each, { database, name }, options).then(
        ({ engine, columns, partitionedBy, sortColumns }) => ({
          engine,
          columns,
          partitionedBy,
          sortColumns,
        }),
        ifUntold((untold) => ({ engine: '', columns: [], partitionedBy: [], sortColumns: [], untold })),
      );
      return { name, ...shape };
    });
    return {
      tables: shapes,
      whole: names.length === tree[0]?.tables.length,
      databases: all.map(({ path }) => path),
    };
  });
}

/** Runs `work` on the backup's node, waiting for it if need be, and on every other data node that is running. */
export async function onEveryDataNode<T>(
  ctx: ActionContext,
  link: NodeLink,
  { node }: DatabaseArgs,
  work: (session: DdbSession, alias: string) => Promise<T>,
): Promise<T[]> {
  const others = dataHoldersOf(await resolveCluster(ctx.clusterId)).filter(
    ({ alias }) => alias !== node.alias,
  );
  const answers = await Promise.all([
    link.ask((session) => work(session, node.alias)),
    ...others.map((other) => ifRunning(ctx.clusterId, other, (session) => work(session, other.alias))),
  ]);
  return answers.filter((answer) => answer !== undefined);
}

/** Writes the cached rows of these tables' engine to disk. DolphinDB does not document whether a backup includes them. */
export async function flushCaches(
  ctx: ActionContext,
  link: NodeLink,
  args: DatabaseArgs,
  tables: TableShape[],
): Promise<void> {
  for (const engine of new Set(tables.flatMap((table) => table.engine || ['OLAP', 'TSDB', 'PKEY'])))
    await onEveryDataNode(ctx, link, args, (session) =>
      flushCache(session, engine, { timeoutMs: 30 * MINUTE, signal: ctx.signal }).catch((error: unknown) => {
        // The node has no such cache.
        if (!isDdbError(error, 'DDB-ERROR', 'DDB-UNKNOWN-FUNCTION', 'DDB-NO-PRIVILEGE')) throw error;
      }),
    );
}

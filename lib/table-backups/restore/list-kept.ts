import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { noDataNode } from '@/lib/cluster/time-partitions/read';
import { toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { keptAt, originalName } from '@/lib/core/names/restore-names';
import { onDataNodes, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { tabletSums } from '@/lib/protocols/dolphindb/tables';
import type { KeptTable, KeptTables } from '@/lib/workspace/data/types';

const ASK_MS = 10_000;

/** Returns the tables with this node's share of their size, as far as it can be read in time. */
async function keptOnNode(session: DdbSession): Promise<KeptTable[]> {
  const tree = await databaseTree(session, { timeoutMs: ASK_MS });
  const tables = tree.flatMap(({ path: database, tables: names }) =>
    names
      .filter((name) => originalName(name) !== name)
      .map((name): KeptTable => ({ database, name, keptAt: keptAt(name) })),
  );
  const until = performance.now() + ASK_MS;
  for (const table of tables) {
    if (!session.open || performance.now() > until) break;
    const sums = await tabletSums(session, table, { timeoutMs: ASK_MS }).catch(() => undefined);
    if (sums) table.bytes = sums.reduce((all, { bytes }) => all + bytes, 0);
  }
  return tables;
}

/** Returns the tables that restores have kept or left behind. Throws NOT-FOUND. */
export async function keptTables(clusterId: string): Promise<KeptTables> {
  try {
    const storage = storageOf(await resolveCluster(clusterId));
    const answers = await onDataNodes(storage, [], keptOnNode);
    if (answers.size === 0) throw noDataNode();
    const shares = groupBy([...answers.values()].flat(), ({ database, name }) => `${database}/${name}`);
    const tables = [...shares.values()].map((all): KeptTable => {
      const { bytes: _, ...table } = all[0] as KeptTable;
      const sizes = all.flatMap(({ bytes }) => bytes ?? []);
      return sizes.length < storage.dataNodes.length
        ? table
        : { ...table, bytes: sizes.reduce((sum, bytes) => sum + bytes, 0) };
    });
    return { tables };
  } catch (error) {
    const { code, text } = toAppError(error);
    if (code === 'NOT-FOUND') throw error;
    return { tables: [], problem: text };
  }
}

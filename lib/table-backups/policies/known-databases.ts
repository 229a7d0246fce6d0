import 'server-only';
import { dequal } from 'dequal';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { groupBy } from '@/lib/core/group-by';
import { isFuture } from '@/lib/core/time/clock';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { type DatabaseEntry, treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { budgeted } from '@/lib/protocols/dolphindb/scan-budget';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { indexesByTable } from '@/lib/protocols/dolphindb/table-backups';
import { json } from '@/lib/runs/store';
import { ifRunning } from '@/lib/table-backups/backup/inventory';
import { type RestoredTable, restoredTables } from '@/lib/table-backups/restore/restored-tables';
import { selectedTables, userDatabases } from '@/lib/table-backups/restore-points/selection';
import { type Point, type Policy, policiesOf } from '@/lib/table-backups/restore-points/store';
import { goneChunks } from './gone-chunks';

/** `since` is when Deck first saw the database, in ms since 1970. */
export type KnownDatabase = DatabaseEntry & {
  since: number;
  /** The tables' physical indexes. Read only for databases that a policy selects. */
  indexes?: Record<string, string> | undefined;
  /** The backups' `sampledChunks` that no longer exist. */
  gone?: string[] | undefined;
  restored?: RestoredTable[] | undefined;
};

export async function knownDatabases(
  clusterId: string,
): Promise<{ databases: KnownDatabase[]; checkedAt: Date } | undefined> {
  const row = await db().knownDatabases.findUnique({ where: { clusterId } });
  return row
    ? { databases: row.databases as unknown as KnownDatabase[], checkedAt: row.checkedAt }
    : undefined;
}

/** Adds what each policy's newest backup has seen since the list was read. `points` are newest first. */
export function withBackedUp(
  known: Awaited<ReturnType<typeof knownDatabases>>,
  points: Point[],
  now: number,
): KnownDatabase[] {
  const all = new Map(known?.databases.map((each) => [each.path, each]));
  const later = points.filter(
    ({ policyId, takenAt }) => policyId && (!known || takenAt > known.checkedAt) && !isFuture(takenAt, now),
  );
  const newest = [...groupBy(later, ({ policyId }) => policyId).values()].flatMap((own) => own.slice(0, 1));
  for (const { databases, takenAt } of newest.reverse())
    for (const { path, tables, indexes, sampledChunks = {} } of databases) {
      const present = new Set(Object.values(sampledChunks).flat());
      const before = all.get(path);
      all.set(path, {
        path,
        tables: [...new Set([...(before?.tables ?? []), ...tables.map(({ name }) => name)])].sort(),
        since: before?.since ?? takenAt.getTime(),
        indexes,
        restored: before?.restored,
        gone: before?.gone?.filter((id) => !present.has(id)),
      });
    }
  return [...all.values()];
}

async function listOn(session: DdbSession, policies: Policy[]): Promise<Omit<KnownDatabase, 'since'>[]> {
  return readEach(session, userDatabases(await treeWithoutSystemTables(session)), async (each, database) => {
    if (!policies.some(({ selection }) => selectedTables(selection, database).length > 0)) return database;
    const indexes = await indexesByTable(each, database.path, {}).catch((error: unknown) => {
      // One database that cannot be opened must not hide the others.
      if (!isDdbError(error, 'DDB-ERROR', 'DDB-NO-PRIVILEGE', 'DDB-UNKNOWN-FUNCTION')) throw error;
      return undefined;
    });
    return { ...database, indexes };
  });
}

/** Lists the cluster's databases and stores the list. Returns false if no data node responds. Throws sign-in errors. */
export async function refreshDatabases(clusterId: string): Promise<boolean> {
  const policies = await policiesOf(clusterId);
  for (const node of dataHoldersOf(await resolveCluster(clusterId))) {
    const tree = await sharingSessions(() =>
      ifRunning(clusterId, node, (session) =>
        budgeted(clusterId, 'backups', () => listOn(session, policies)),
      ),
    );
    if (!tree) continue;
    const checkedAt = new Date();
    const restored = await restoredTables(clusterId, tree);
    const gone = await goneChunks(clusterId, tree, restored);
    const known = new Map((await knownDatabases(clusterId))?.databases.map((each) => [each.path, each]));
    const databases = tree.map((entry) => ({
      ...entry,
      restored: restored.filter(({ path }) => path === entry.path),
      gone: gone ? gone.get(entry.path) : known.get(entry.path)?.gone,
      since: Math.min(known.get(entry.path)?.since ?? Number.POSITIVE_INFINITY, checkedAt.getTime()),
    }));
    const data = { databases: json(databases), checkedAt };
    await db().knownDatabases.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
    // A page reads the list too, so announcing an unchanged one would render that page without end.
    if (!dequal(data.databases, [...known.values()])) announce(['backups'], [clusterId]);
    return true;
  }
  return false;
}

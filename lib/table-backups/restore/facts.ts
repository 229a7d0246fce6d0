import 'server-only';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isStagingTable } from '@/lib/core/names/restore-names';
import { isStandalone } from '@/lib/core/topology/roles';
import { accessEntries } from '@/lib/protocols/dolphindb/access-entries';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { budgetOn } from '@/lib/protocols/dolphindb/overdue';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { type DatabaseFacts, databaseExists, databaseFacts } from '@/lib/protocols/dolphindb/table-restore';
import { countRows, type TableName, type TableSchema, tableSchema } from '@/lib/protocols/dolphindb/tables';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import type { Part, TableRight } from './args';
import type { RestoreInput } from './input';
import { type LostChunks, lostChunksOf } from './lost-chunks';
import { type ReturningAccess, returningAccess } from './returning-access';
import { matchPartitions, selectPart } from './select';
import { ASK_MS, gatherSource, onRestoreNode, type PointRow, type Source } from './source';
import { gatherSurroundings, type Surroundings } from './surroundings/review';
import { tableRights } from './table-rights';
import { partitionIn, tableState } from './table-state';

/** One table to restore. */
export interface TableToRestore {
  /** Its database in the restore point. */
  from: string;
  /** Reduced to the selected partitions. */
  table: ManifestTable;
  to: TableName;
  exists: boolean;
  /** The live rows that would be replaced; absent if they could not be counted. */
  liveRows?: number | undefined;
  /** Of each selected live partition, or of the whole live table under the empty path. */
  versions?: Record<string, string> | undefined;
}

export interface RestoreFacts extends Source {
  part: Part;
  /** Partitions that the user entered but the restore point does not have. */
  unknown: string[];
  targets: TableToRestore[];
  /** Of the target databases that exist, by path. */
  databases: Record<string, DatabaseFacts>;
  /** Of the live table, when partitions are restored. */
  liveColumns?: TableSchema['columns'] | undefined;
  /** Temporary tables of earlier restores that never finished, if they can be dropped now. */
  leftovers: TableName[];
  /** Those of the tables that are replaced. */
  rights: TableRight[];
  /** Absent in a recovery, which has no cluster to compare with. */
  access?: ReturningAccess;
  lostChunks?: LostChunks;
  /** Absent in a recovery, which deals with them once for all databases. */
  surroundings?: Surroundings;
}

export const objectOf = ({ database, name }: TableName): string => `${database}/${name}`;

function partOf({ manifest }: Source, { database, table, partitions }: RestoreInput) {
  const saved = table ? selectPart(manifest, { database, table })[0] : undefined;
  const matched =
    partitions && saved?.tables[0] && matchPartitions(saved.tables[0], partitions, saved.scheme);
  return { part: { database, table, partitions: matched?.paths }, unknown: matched?.unknown ?? [] };
}

/** A table that cannot be queried is a reason to restore it, so that must not fail the review. */
async function countLive(session: DdbSession, targets: TableToRestore[]): Promise<void> {
  const live = targets.filter(({ exists }) => exists);
  const count = (each: DdbSession, { to }: TableToRestore): Promise<number | undefined> =>
    countRows(each, to, { timeoutMs: ASK_MS }).catch((error: unknown) => {
      if (!isDdbError(error)) throw error;
      return undefined;
    });
  const counts = await readEach(session, live, count, { forMs: budgetOn(session.site, ASK_MS) });
  for (const [at, target] of live.entries()) target.liveRows = counts[at];
}

async function readLive(
  clusterId: string,
  target: TableToRestore,
  partitions: string[] | undefined,
): Promise<void> {
  const state = await tableState(clusterId, target.to, partitions ? target.table.partitionedBy.length : 0);
  const paths = partitions ?? [''];
  target.versions = Object.fromEntries(paths.map((path) => [path, partitionIn(state, path).version]));
  if (partitions) target.liveRows = paths.reduce((sum, path) => sum + partitionIn(state, path).rows, 0);
}

export async function gatherRestoreFacts(
  cluster: ResolvedCluster,
  input: RestoreInput,
  known?: PointRow,
): Promise<RestoreFacts> {
  const source = await gatherSource(cluster, input, known);
  const { part, unknown } = partOf(source, input);
  const objects = new Set<string>();
  const facts = await onRestoreNode(cluster.id, source.node, async (session): Promise<RestoreFacts> => {
    const tree = new Map((await databaseTree(session)).map(({ path, tables }) => [path, tables]));
    for (const [path, tables] of tree)
      for (const object of [path, ...tables.map((name) => `${path}/${name}`)]) objects.add(object);
    const targets = selectPart(source.manifest, part).flatMap(({ path: from, tables }) =>
      tables.map((table): TableToRestore => {
        const to = { database: input.newDatabase ?? from, name: input.newTable ?? table.name };
        return { from, table, to, exists: tree.get(to.database)?.includes(to.name) ?? false };
      }),
    );
    const databases: RestoreFacts['databases'] = {};
    // The tree may lack a database without tables.
    for (const path of new Set(targets.map(({ to }) => to.database)))
      if (tree.has(path) || (await databaseExists(session, path)))
        databases[path] = await databaseFacts(session, path);
    const leftovers: TableName[] = [];
    for (const [database, all] of source.unseen.silent.length > 0 ? [] : tree) {
      const names = all.filter(isStagingTable);
      if (names.length > 0 && !(await databaseFacts(session, database)).replicated)
        leftovers.push(...names.map((name) => ({ database, name })));
    }
    const found = { ...source, part, unknown, targets, databases, leftovers, rights: [] };
    const [first] = targets;
    // Before the rows are counted, so that the state never covers more than the review shows.
    if (part.partitions || input.discardReplaced)
      for (const target of targets) if (target.exists) await readLive(cluster.id, target, part.partitions);
    if (!part.partitions) await countLive(session, targets);
    else if (first?.exists) return { ...found, liveColumns: (await tableSchema(session, first.to)).columns };
    return found;
  });
  facts.surroundings = await gatherSurroundings(cluster, facts);
  const replaced = new Set(facts.targets.filter(({ exists }) => exists).map(({ to }) => objectOf(to)));
  const { rights, held } = await onLeaderOf(cluster, ASK_MS, async (session) => ({
    rights: replaced.size > 0 ? await tableRights(session) : [],
    held: await accessEntries(session),
  }));
  facts.access = await returningAccess(cluster.id, facts, input, { held, objects });
  if (replaced.size === 0) return facts;
  const unreadable = facts.targets.flatMap(({ exists, liveRows, to }) =>
    exists && liveRows === undefined ? to : [],
  );
  const lostChunks = isStandalone(cluster.spec) ? [] : await lostChunksOf(cluster, unreadable);
  return { ...facts, lostChunks, rights: rights.filter(({ object }) => replaced.has(object)) };
}

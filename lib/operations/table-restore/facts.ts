import 'server-only';
import type { ResolvedCluster } from '@/lib/clusters/resolve-cluster';
import { databaseTree } from '@/lib/dolphindb/catalogue';
import { isDdbError } from '@/lib/dolphindb/errors';
import type { DdbSession } from '@/lib/dolphindb/session';
import { databaseScheme } from '@/lib/dolphindb/table-restore';
import { countRows, type TableName, type TableSchema, tableSchema } from '@/lib/dolphindb/tables';
import type { ManifestTable } from '@/lib/restore-points/manifest';
import { onLeaderOf } from '../sessions';
import { tableRights } from './accounts';
import type { Part, TableRight } from './args';
import type { RestoreInput } from './input';
import { isStagingTable } from './names';
import { matchPartitions, selectPart } from './select';
import { ASK_MS, gatherSource, onRestoreNode, type Source } from './source';
import { storedRows } from './verify-rows';

/** One table to restore. */
export interface Target {
  /** Its database in the restore point. */
  from: string;
  /** Reduced to the selected partitions. */
  table: ManifestTable;
  to: TableName;
  exists: boolean;
  /** The live rows that would be replaced; absent if they could not be counted. */
  liveRows?: number | undefined;
}

export interface RestoreFacts extends Source {
  part: Part;
  /** Partitions that the user entered but the restore point does not have. */
  unknown: string[];
  targets: Target[];
  /** Of the target databases that exist, by path. */
  schemes: Record<string, { engine: string; levels: string[] }>;
  /** Of the live table, when partitions are restored. */
  liveColumns?: TableSchema['columns'] | undefined;
  /** Temporary tables of earlier restores that never finished. */
  leftovers: TableName[];
  rights: TableRight[];
}

export const objectOf = ({ database, name }: TableName): string => `${database}/${name}`;

function partOf({ manifest }: Source, { database, table, partitions }: RestoreInput) {
  const saved = table ? selectPart(manifest, { database, table })[0]?.tables[0] : undefined;
  const matched = partitions && saved && matchPartitions(saved, partitions);
  return { part: { database, table, partitions: matched?.paths }, unknown: matched?.unknown ?? [] };
}

/** A table that cannot be queried is a reason to restore it, so that must not fail the review. */
async function countLive(session: DdbSession, targets: Target[]): Promise<void> {
  const until = performance.now() + ASK_MS;
  for (const target of targets.filter(({ exists }) => exists)) {
    if (!session.open || performance.now() > until) return;
    target.liveRows = await countRows(session, target.to, { timeoutMs: ASK_MS }).catch((error: unknown) => {
      if (!isDdbError(error)) throw error;
      return undefined;
    });
  }
}

export async function gatherRestoreFacts(
  cluster: ResolvedCluster,
  input: RestoreInput,
): Promise<RestoreFacts> {
  const source = await gatherSource(cluster, input);
  const { part, unknown } = partOf(source, input);
  const facts = await onRestoreNode(cluster.id, source.node, async (session): Promise<RestoreFacts> => {
    const tree = new Map((await databaseTree(session)).map(({ path, tables }) => [path, tables]));
    const targets = selectPart(source.manifest, part).flatMap(({ path: from, tables }) =>
      tables.map((table): Target => {
        const to = { database: input.newDatabase ?? from, name: input.newTable ?? table.name };
        return { from, table, to, exists: tree.get(to.database)?.includes(to.name) ?? false };
      }),
    );
    const schemes: RestoreFacts['schemes'] = {};
    for (const path of new Set(targets.map(({ to }) => to.database)))
      if (tree.has(path)) schemes[path] = await databaseScheme(session, path);
    const leftovers = [...tree].flatMap(([database, names]) =>
      names.filter(isStagingTable).map((name) => ({ database, name })),
    );
    const found = { ...source, part, unknown, targets, schemes, leftovers, rights: [] };
    const [first] = targets;
    if (!part.partitions) await countLive(session, targets);
    else if (first?.exists) {
      const levels = first.table.partitionedBy.length;
      const { rows } = await storedRows(cluster.id, source.dataNodes, first.to, levels);
      first.liveRows = part.partitions.reduce((sum, path) => sum + (rows.get(path) ?? 0), 0);
      return { ...found, liveColumns: (await tableSchema(session, first.to)).columns };
    }
    return found;
  });
  const replaced = new Set(facts.targets.filter(({ exists }) => exists).map(({ to }) => objectOf(to)));
  if (replaced.size === 0) return facts;
  const rights = await onLeaderOf(cluster, ASK_MS, tableRights);
  return { ...facts, rights: rights.filter(({ object }) => replaced.has(object)) };
}

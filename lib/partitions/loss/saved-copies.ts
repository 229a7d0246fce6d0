// Which backups have a copy of some partitions. Only if none can have one is their data gone.
import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { conditionOf } from '@/lib/table-backups/restore-points/evidence';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import type {
  DatabaseSummary,
  Manifest,
  ManifestDatabase,
} from '@/lib/table-backups/restore-points/manifest';
import type { Point } from '@/lib/table-backups/restore-points/store';
import { needsTimes } from './holders';

/** A page waits this long for all manifests. */
const READ_MS = 8000;
/** What a table's newest backups do not hold as it was, older ones hardly will. */
const READS_PER_TABLE = 3;

/** One table's rows in one chunk, as they were last seen. */
export interface Wanted {
  table: string;
  partition: string;
  id: string;
  version: number;
  /** The review found no restore point that held it. */
  isExposed?: boolean;
}

export interface SavedCopy {
  pointId: string;
  /** The table's name in that restore point. */
  table: string;
  /** It is the same chunk in the same version. Any other copy may be older. */
  isExact: boolean;
}

export interface SavedCopies {
  /** The best copy of each partition that has one. */
  copies: Map<Wanted, SavedCopy>;
  /** The backups that may have more, but are damaged, could not be read or are only off site. */
  unread: string[];
}

async function manifestOf(point: Point, signal: AbortSignal): Promise<Manifest | undefined> {
  if (point.isUnreachable || signal.aborted) return undefined;
  const reading = withHost(point.hostId, (conn) => readManifest(conn, point, { timeoutMs: READ_MS }));
  return untilAborted(reading, signal).catch((error: unknown) => {
    if (!isAppError(error) && !signal.aborted) throw error;
    return undefined;
  });
}

const tablesIn = (databases: DatabaseSummary[], database: string): string[] =>
  databases.find(({ path }) => path === database)?.tables.map(({ name }) => name) ?? [];

/** A restore gives a partition a new chunk id, and a rename gives its table a new name, so either may match. */
async function lookUpIn(
  { id: pointId, clusterId }: Point,
  saved: ManifestDatabase | undefined,
  isProven: boolean,
): Promise<(wanted: Wanted) => SavedCopy | undefined> {
  const tables = saved?.tables ?? [];
  const isByTime = saved !== undefined && (await needsTimes(clusterId, saved));
  const all = tables.flatMap(({ name, partitions }) => partitions.map((each) => ({ ...each, table: name })));
  const byId = new Map(all.map((each) => [each.chunkId, each]));
  const byName = new Map(all.map((each) => [`${each.table} ${each.path}`, each]));
  return ({ table, partition, id, version, isExposed }) => {
    const copy = byId.get(id) ?? byName.get(`${table} ${partition}`);
    if (!copy) return undefined;
    const isSame = (copy.version ?? version) === version && (!isByTime || (isProven && !isExposed));
    return { pointId, table: copy.table, isExact: isSame && copy.chunkId === id && copy.table === table };
  };
}

/**
 * Reads the manifests of `points`, in their order. Where versions prove nothing, `isProven` says whether a
 * run has compared the restore point by its time.
 */
export async function savedCopies(
  { clusterId, database }: { clusterId: string; database: string },
  wanted: Wanted[],
  points: Point[],
  isProven: (point: Point) => boolean = () => false,
): Promise<SavedCopies> {
  const copies = new Map<Wanted, SavedCopy>();
  const unread = new Set<string>();
  const settled = new Set<string>();
  const reads = new Map<string, number>();
  const signal = AbortSignal.timeout(READ_MS);
  let open = wanted;
  const lacking = (saved: string[]): boolean =>
    open.some((each) => !copies.has(each) && saved.includes(each.table));
  for (const point of points.filter(({ status }) => status !== 'deleting')) {
    const saved = tablesIn(point.databases, database);
    const named = saved.filter((name) => open.some(({ table }) => table === name));
    // A table may have been renamed since.
    const keys = (named.length > 0 ? named : saved)
      .map((name) => `${point.policyId}/${name}`)
      .filter((key) => isProven(point) || (reads.get(key) ?? 0) < READS_PER_TABLE);
    if (open.length === 0 || (keys.length === 0 && !lacking(saved))) continue;
    const manifest = await manifestOf(point, signal);
    if (!manifest) {
      if (named.length > 0) unread.add(point.id);
      continue;
    }
    const lookUp = await lookUpIn(
      point,
      manifest.databases.find(({ path }) => path === database),
      isProven(point),
    );
    if (conditionOf({ ...point, checkedAt: 0 }, 0, database) === 'damaged' && open.some(lookUp)) {
      unread.add(point.id);
      continue;
    }
    settled.add(point.manifestSha256);
    for (const key of keys) reads.set(key, (reads.get(key) ?? 0) + 1);
    for (const each of open) {
      const copy = lookUp(each);
      if (copy && (copy.isExact || !copies.has(each))) copies.set(each, copy);
    }
    open = open.filter((each) => !copies.get(each)?.isExact);
  }
  if (open.length === 0) return { copies, unread: [] };
  const offsite = await db().offsiteCopy.findMany({
    where: { sourceClusterId: clusterId },
    orderBy: [{ takenAt: 'desc' }, { id: 'asc' }],
  });
  for (const { pointId, manifestSha256, databases } of offsite) {
    const saved = tablesIn(databases as unknown as DatabaseSummary[], database);
    if (!settled.has(manifestSha256) && lacking(saved)) unread.add(pointId);
  }
  return { copies, unread: [...unread] };
}

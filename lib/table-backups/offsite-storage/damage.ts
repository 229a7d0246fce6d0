import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { type OffsiteCopy, Prisma } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { damageOf } from '@/lib/table-backups/restore-points/damaged-files';
import type { Damage, Evidence } from '@/lib/table-backups/restore-points/evidence';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { type CheckedFiles, objectsOf } from './checked-files';
import { isUnreadable } from './errors';
import { cursorOf, type Folder } from './folder';
import { filesDir, pointsDir } from './layout';
import { type Point, readCopy } from './read-copy';
import type { Store } from './store';
import type { Transfer } from './transfer';

const ROWS_PER_QUERY = 200;

export const evidenceOf = ({
  checkedAt,
  damage,
  databases,
}: Pick<OffsiteCopy, 'checkedAt' | 'damage' | 'databases'>): Evidence => ({
  databases: databases as Evidence['databases'],
  checkedAt: checkedAt?.getTime(),
  damage: (damage as Damage | null) ?? undefined,
});

/** True if a copy's manifest or file list could not be read. */
export const isLost = ({ damage }: Pick<OffsiteCopy, 'damage'>): boolean =>
  (damage as Damage | null)?.databases === null;

/** Returns a folder's copies, newest first. */
export const copiesOf = ({ targetId, policyId }: Folder): Promise<OffsiteCopy[]> =>
  db().offsiteCopy.findMany({
    where: { targetId, policyId },
    orderBy: [{ takenAt: 'desc' }, { pointId: 'desc' }],
  });

/** Returns why each file that is known to be bad is bad, by hash. */
export async function badFilesOf({ targetId, policyId }: Folder): Promise<Map<string, string>> {
  const rows = await db().offsiteBadFile.findMany({
    where: { targetId, policyId },
    orderBy: { sha256: 'asc' },
  });
  return new Map(rows.map(({ sha256, seen }) => [sha256, seen]));
}

/** Describes what these files do to a restore point or copy. `reasons` is by hash. */
export function damageFrom(
  { manifest }: Point,
  files: PointFile[],
  reasons: Map<string, string>,
): Damage | undefined {
  if (files.length === 0) return undefined;
  const seen = [...new Set(files.map(({ sha256 }) => reasons.get(sha256)))].slice(0, 10).join('\n');
  return damageOf(manifest.databases, { files: files.map(({ path }) => path), seen });
}

/** Stores a copy's damage, and keeps the time at which it was first seen. */
export async function setCopyDamage(copy: OffsiteCopy, found: Damage | undefined): Promise<void> {
  const earlier = evidenceOf(copy).damage;
  if (!found && !earlier) return;
  const damage = found ? json({ ...found, at: earlier?.at ?? found.at }) : Prisma.DbNull;
  await db().offsiteCopy.updateMany({ where: { id: copy.id }, data: { damage } });
}

/** Yields a folder's copies one at a time, because their file lists can be large. Marks those whose lists are unreadable instead. */
export async function* readableCopies(store: Store, folder: Folder): AsyncGenerator<[OffsiteCopy, Point]> {
  const copies = await copiesOf(folder);
  const listing = await store.list(pointsDir(folder.policyId));
  for (const copy of copies) {
    const point = await readCopy(store, listing, copy, copy.manifestSha256).catch(async (error: unknown) => {
      if (!isUnreadable(error)) throw error;
      await setCopyDamage(copy, damageOf([], { seen: error.detail.seen ?? error.code }));
    });
    if (!point) continue;
    // The pass so far has skipped its files.
    if (isLost(copy)) await db().scrubCursor.updateMany({ where: cursorOf(folder), data: { after: '' } });
    yield [copy, point];
  }
}

/** Returns the files of all readable copies in the order of their hashes, and the ids of those copies. */
export async function contentsOf(
  store: Store,
  folder: Folder,
): Promise<{ objects: Transfer[]; ids: string[] }> {
  const byHash = new Map<string, Transfer>();
  const ids = [] as string[];
  for await (const [copy, { files }] of readableCopies(store, folder)) {
    ids.push(copy.id);
    for (const file of objectsOf(
      folder.policyId,
      files.filter(({ sha256 }) => !byHash.has(sha256)),
    ))
      byHash.set(file.sha256, file);
  }
  return { objects: [...byHash.values()].sort((a, b) => (a.sha256 < b.sha256 ? -1 : 1)), ids };
}

/** Notes which files of a folder's copies the target has lost, without reading them. Returns their number. */
export async function findGoneFiles(store: Store, folder: Folder, reading: CheckedFiles): Promise<number> {
  const { objects } = await contentsOf(store, folder);
  const listing = await store.list(filesDir(folder.policyId));
  const gone = objects.filter(({ path }) => !listing.has(path));
  await reading.checkListed(store, listing, gone);
  return gone.length;
}

/** Marks the copies whose manifest or file list cannot be read. */
export async function markLostCopies(store: Store, folder: Folder): Promise<void> {
  for await (const _ of readableCopies(store, folder));
}

async function saveBadFiles(
  { targetId, policyId }: Folder,
  known: Map<string, string>,
  bad: Map<string, string>,
): Promise<void> {
  const gone = [...known.keys()].filter((sha256) => !bad.has(sha256));
  const added = [...bad].filter(([sha256]) => !known.has(sha256));
  for (let at = 0; at < added.length; at += ROWS_PER_QUERY) {
    const rows = added.slice(at, at + ROWS_PER_QUERY);
    await db().offsiteBadFile.createMany({
      data: rows.map(([sha256, seen]) => ({ targetId, policyId, sha256, seen })),
    });
  }
  for (let at = 0; at < gone.length; at += ROWS_PER_QUERY)
    await db().offsiteBadFile.deleteMany({
      where: { targetId, policyId, sha256: { in: gone.slice(at, at + ROWS_PER_QUERY) } },
    });
}

/**
 * Records what was seen of a folder's files on every copy that lists them. Damage ends only when its file has been
 * read and found good. Reads nothing from the target while no damage is known or seen.
 */
export function recordReading(store: Store, folder: Folder, reading: CheckedFiles): Promise<void> {
  return singleton('offsite-damage-turns', keyedMutex)(cursorOf(folder).place, async () => {
    const known = await badFilesOf(folder);
    const bad = new Map([...[...known].filter(([sha256]) => !reading.good.has(sha256)), ...reading.bad]);
    // First, so that the next call marks the copies if the target fails during this one.
    await saveBadFiles(folder, known, bad);
    if (bad.size === 0 && (await copiesOf(folder)).every(({ damage }) => damage === null)) return;
    const listed = new Map<string, string>();
    for await (const [copy, point] of readableCopies(store, folder)) {
      const files = point.files.filter(({ sha256 }) => bad.has(sha256));
      for (const { sha256 } of files) listed.set(sha256, '');
      await setCopyDamage(copy, damageFrom(point, files, bad));
    }
    if (!(await copiesOf(folder)).some(isLost)) await saveBadFiles(folder, bad, listed);
  });
}

/** Runs work that fills `reading`, and records it even if the work fails. */
export async function recordingDamage<T>(
  store: Store,
  folder: Folder,
  reading: CheckedFiles,
  work: () => Promise<T>,
): Promise<T> {
  const result = await work().catch(async (error: unknown) => {
    // The target may be what failed, and the first error is the one to report.
    await recordReading(store, folder, reading).catch(() => {});
    throw error;
  });
  await recordReading(store, folder, reading);
  return result;
}

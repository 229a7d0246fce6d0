import 'server-only';
import { destroyedIds } from '@/lib/cluster/records/queries';
import { groupBy } from '@/lib/core/group-by';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { isFuture } from '@/lib/core/time/clock';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { about, scheduleActor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { repairFromCopies } from '@/lib/table-backups/offsite-storage/repair-points';
import {
  EXAMINE_MS,
  examine,
  type Place,
  placeKey,
  placeOf,
} from '@/lib/table-backups/restore-points/examine';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { isBusy, isFrozen } from './waiting';

const HOUR_MS = 3_600_000;
/** A pass reads every file once. A file can wait for two passes, which is still less than `VERIFIED_DAYS`. */
const PASS_MS = 240 * HOUR_MS;
const MIN_BYTES = 8 * 2 ** 30;
const RETRY_MS = HOUR_MS;
/** The number of four-digit prefixes of a SHA-256. */
const PREFIXES = 0x10000;

/** Returns the next part of a pass. Hashes are spread evenly, so a share of the prefixes is that share of the bytes. */
export function nextRange(
  after: string,
  totalBytes: number,
  idleMs: number,
): { after: string; until: string } {
  const share = Math.max(Math.min(idleMs, 72 * HOUR_MS) / PASS_MS, MIN_BYTES / Math.max(totalBytes, 1));
  const last = (after ? Number.parseInt(after, 16) : -1) + Math.ceil(Math.min(share, 1) * PREFIXES);
  return {
    after,
    until: Math.min(last, PREFIXES - 1)
      .toString(16)
      .padStart(4, '0'),
  };
}

/** A scrub follows the day's backup, which administrators schedule in quiet hours. Without one it runs every other day. */
const isDue = (points: Point[], lastAt: number, now: number): boolean =>
  now - lastAt > (points.some(({ takenAt }) => takenAt.getTime() > lastAt) ? 20 : 48) * HOUR_MS;

async function auditRepairs({ clusterId: id, dir }: Place, files: number): Promise<void> {
  if (files === 0) return;
  const { name } = await db().cluster.findUniqueOrThrow({ where: { id }, select: { name: true } });
  await writeAudit(db(), scheduleActor, {
    action: 'restore-point.repair',
    ...about('cluster', id, name),
    details: { dir, files },
  });
}

async function scrub(place: Place, points: Point[], now: Date): Promise<void> {
  const where = { place: placeKey(place) };
  const stored = await db().scrubCursor.findUnique({ where });
  // A date from a clock that ran ahead proves nothing, so the pass starts again.
  const credible = (at: Date): number =>
    isFuture(at, Math.max(now.getTime(), Date.now())) ? 0 : at.getTime();
  const cursor = stored && credible(stored.lastAt) && credible(stored.passStartedAt) ? stored : null;
  const lastAt = cursor?.lastAt.getTime() ?? Math.min(...points.map(({ checkedAt }) => credible(checkedAt)));
  const hasNewDamage = points.some(({ damage }) => damage && credible(new Date(damage.at)) > lastAt);
  const isScheduled = isDue(points, lastAt, now.getTime());
  if (!isScheduled && !hasNewDamage) return;
  if ((await isBusy(place.clusterId)) || (await isFrozen(place.clusterId))) return;
  const unshared = points.slice(0, -1).map(({ newBytes }) => Number(newBytes));
  const bytes = unshared.reduce((sum, each) => sum + each, Number(points.at(-1)?.sizeBytes));
  const range = nextRange(cursor?.after ?? '', bytes, now.getTime() - lastAt);
  const passStartedAt = cursor?.after ? cursor.passStartedAt : now;
  const { unusable } = await withHost(place.hostId, async (conn) => {
    // No total deadline: each command ends when it stalls.
    const options = { timeoutMs: EXAMINE_MS, signal: new AbortController().signal };
    const found = await examine(conn, place, { range, repair: true }, options);
    await auditRepairs(place, found.repaired);
    await auditRepairs(place, await repairFromCopies(conn, place, options));
    return found;
  });
  const isWhole = range.until === 'ffff';
  // A part that could open no restore point read nothing, so it is repeated.
  const after = unusable.size === points.length ? range.after : isWhole ? '' : range.until;
  const data = { after, passStartedAt, lastAt: new Date(Math.max(now.getTime(), Date.now())) };
  await db().scrubCursor.upsert({ where, create: { ...where, ...data }, update: data });
  const read = points.filter(
    ({ id, checkedAt }) => !unusable.has(id) && credible(checkedAt) < passStartedAt.getTime(),
  );
  if (isWhole)
    await db().restorePoint.updateMany({
      where: { id: { in: read.map(({ id }) => id) } },
      data: { checkedAt: passStartedAt },
    });
}

/** Rereads the next part of every backup directory that is due, one directory at a time. */
export async function scrubRestorePoints(now = new Date()): Promise<void> {
  const failedAt = singleton('scrub-failures', () => new Map<string, number>());
  const clusters = await db().restorePoint.groupBy({
    by: ['clusterId'],
    where: { clusterId: { notIn: await destroyedIds() } },
  });
  for (const { clusterId } of clusters) {
    const kept = (await pointsOf({ clusterId })).filter(({ status }) => status !== 'deleting');
    for (const [key, points] of groupBy(kept, (point) => placeKey(placeOf(point)))) {
      if (Math.abs(now.getTime() - (failedAt.get(key) ?? 0)) < RETRY_MS) continue;
      const place = placeOf(points[0] as Point);
      if ((await db().host.count({ where: { id: place.hostId } })) === 0) continue;
      await scrub(place, points, now).catch((err: unknown) => {
        noteFault(err);
        failedAt.set(key, now.getTime());
        logger().warn({ err, clusterId, dir: place.dir }, 'cannot verify the restore points');
      });
    }
  }
}

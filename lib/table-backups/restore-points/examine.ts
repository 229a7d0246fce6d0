// Keeps the recorded damage of restore points in step with their files. `inspectFiles` reports what is bad on the
// host now. This file decides what to read, and when that is enough to mark a restore point or to clear its mark.
import 'server-only';
import { posix } from 'node:path';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { errorEnding } from '@/lib/core/errors/system-errors';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { EXPIRED, within } from '@/lib/protocols/dolphindb/deadline';
import { cancelled, timedOut } from '@/lib/protocols/ssh/errors';
import type { ConnectOptions, HostConnection } from '@/lib/protocols/ssh/types';
import { json } from '@/lib/runs/store';
import { type DamageReport, damageOf } from './damaged-files';
import { type Damage, statusOf } from './evidence';
import { STALL_MS } from './files';
import { type FilesToRead, type Inspection, inspectFiles } from './inspect-files';
import { databaseFolder } from './layout';
import { type Point, pointsOf } from './store';

/** How long a failing review or step waits for related restore points to be checked. The check then continues in the background. */
const WAIT_MS = 20_000;
/** How long an examination waits for another one of the same directory, such as a scrub. */
export const EXAMINE_MS = 48 * 3_600_000;
/** A list of this many bad files may have been cut off. */
const LONG_LIST = 100;
const MANIFEST_DENIED = new RegExp(`manifest[.]json'?: ${errorEnding('denied')}`);

type Connection = Pick<HostConnection, 'exec' | 'address'>;

/** One `points` directory. Its restore points share files through hard links, so they are examined together. */
export interface Place {
  clusterId: string;
  hostId: string;
  dir: string;
}

export const placeOf = ({
  clusterId,
  hostId,
  path,
}: Pick<Point, 'clusterId' | 'hostId' | 'path'>): Place => ({
  clusterId,
  hostId,
  dir: posix.dirname(path),
});

export const placeKey = ({ hostId, dir }: Place): string => `host:${hostId}:${posix.dirname(dir)}`;

export async function pointsAt(place: Place): Promise<Point[]> {
  const points = await pointsOf({ clusterId: place.clusterId });
  return points.filter(
    (point) => point.status !== 'deleting' && placeKey(placeOf(point)) === placeKey(place),
  );
}

/** Stores or clears a restore point's damage, unless it is being deleted. */
export async function setDamage(
  { id, databases }: Pick<Point, 'id' | 'databases'>,
  damage: Damage | undefined,
): Promise<void> {
  await db().restorePoint.updateMany({
    where: { id, status: { not: 'deleting' } },
    data: damage
      ? { status: 'damaged', damage: json(damage) }
      : { status: statusOf(databases), damage: Prisma.DbNull },
  });
}

/** Returns whether, at the last check, the restore point was not on its disk or Deck was not allowed to read it. */
export function isAbsent(damage: Damage | null | undefined): boolean {
  if (!damage) return false;
  return damage.notFound || MANIFEST_DENIED.test(damage.seen);
}

const damagedDatabases = (point: Point, damage: Damage): string[] =>
  damage.databases ?? point.databases.map(({ path }) => path);

/** Returns the files or folders to hash again, to see whether a restore point's recorded damage is still there. */
function filesToRecheck(point: Point): string[] {
  const { damage } = point;
  if (!damage) return [];
  const namesEveryFile = damage.files.length < LONG_LIST && !damage.files.some((file) => file.endsWith('/'));
  if (namesEveryFile) return damage.files;
  return [...damagedDatabases(point, damage).map(databaseFolder), 'settings.bin'];
}

/** Returns a restore point's damage according to an inspection, or undefined if it has none. */
export function damageAfter(
  inspection: Inspection,
  { id, databases, damage: earlier }: Point,
): Damage | undefined {
  // Without its manifest or file list, nothing in the restore point can be used.
  const whyUnusable = inspection.unusable.get(id);
  if (whyUnusable !== undefined)
    return { ...damageOf(databases, { seen: whyUnusable }, earlier), notFound: inspection.notFound.has(id) };

  // Hashes cannot disprove damage that DolphinDB's checkBackup found. They replace all other earlier damage.
  const lasting = earlier?.lasting ? earlier : undefined;
  const files = inspection.bad.get(id);
  if (files) {
    const lines = [inspection.errors.get(id) ?? [], files.slice(0, 10).map((file) => `${file}: FAILED`)];
    const found = damageOf(databases, { files, seen: lines.flat().join('\n') }, lasting);
    return { ...found, at: earlier?.at ?? found.at, notFound: false };
  }
  // The restore point is back on its disk, so DolphinDB's rejection is the only reason left.
  if (lasting && isAbsent(lasting)) return { ...lasting, seen: 'checkBackup', notFound: false };
  return lasting;
}

/**
 * Returns whether all files must be hashed before `after` may replace the recorded damage. That is so if it would
 * make a database usable again, because whatever damaged one file may have damaged others.
 */
function needsFullRead(point: Point, after: Damage | undefined): boolean {
  const before = point.damage;
  if (!before) return false;
  // The disk was only unavailable, and no file was ever bad. Its earlier verification still counts.
  if (isAbsent(before) && before.files.length === 0) return false;
  if (!after) return true;
  const stillDamaged = damagedDatabases(point, after);
  return damagedDatabases(point, before).some((path) => !stillDamaged.includes(path));
}

function readsAllFiles(
  { range, pointId, pointIds = pointId ? [pointId] : [] }: FilesToRead,
  id: string,
): boolean {
  const coversAllHashes = range?.after === '' && range.until === 'ffff';
  return coversAllHashes || pointIds.includes(id);
}

/**
 * Inspects the directory once and stores the changes. `postponed` lists the restore points that look better now,
 * but keep their recorded damage until all their files have been hashed.
 */
async function inspectAndRecord(
  conn: Connection,
  place: Place,
  reading: FilesToRead,
  options: ConnectOptions,
): Promise<{ inspection: Inspection; postponed: string[] }> {
  const points = await pointsAt(place);
  const names = [...new Set([...(reading.names ?? []), ...points.flatMap(filesToRecheck)])];
  const limits = { ...options, timeoutMs: STALL_MS };
  const inspection = await inspectFiles(conn, place.dir, points, { ...reading, names }, limits);

  const storedNow = new Map((await pointsAt(place)).map(({ id, damage }) => [id, JSON.stringify(damage)]));
  const postponed: string[] = [];
  for (const point of points) {
    const storedBefore = JSON.stringify(point.damage);
    // Damage that was reported during the inspection is newer than its result, and gets its own examination.
    if (storedNow.get(point.id) !== storedBefore) continue;
    const damage = damageAfter(inspection, point);
    if (JSON.stringify(damage) === storedBefore) continue;
    if (needsFullRead(point, damage) && !readsAllFiles(reading, point.id)) postponed.push(point.id);
    else await setDamage(point, damage);
  }
  return { inspection, postponed };
}

/** Makes up to three passes. Returns the last one's result, with the bytes and repairs of all. */
async function inspectInPasses(
  conn: Connection,
  place: Place,
  reading: FilesToRead,
  options: ConnectOptions,
): Promise<Inspection> {
  const { inspection, postponed } = await inspectAndRecord(conn, place, reading, options);
  if (postponed.length === 0) return inspection;

  const addPass = async (soFar: Inspection, pointIds: string[]): Promise<Inspection> => {
    const next = (await inspectAndRecord(conn, place, { pointIds, repair: reading.repair }, options))
      .inspection;
    return { ...next, readBytes: soFar.readBytes + next.readBytes, repaired: soFar.repaired + next.repaired };
  };
  // The second pass hashes all files of the postponed restore points.
  const second = await addPass(inspection, postponed);
  // If it finds bad files, a third pass marks the other restore points that share them.
  return postponed.some((id) => second.bad.has(id)) ? addPass(second, []) : second;
}

/**
 * Checks every restore point in a directory and records what is damaged now. Examinations of one directory take
 * turns, and `timeoutMs` limits only the wait for a turn. Throws as `inspectFiles`.
 */
export async function examine(
  conn: Connection,
  place: Place,
  reading: FilesToRead,
  options: ConnectOptions,
): Promise<Inspection> {
  let hasStarted = false;
  const work = singleton('examine-turns', keyedMutex)(placeKey(place), () => {
    hasStarted = true;
    return inspectInPasses(conn, place, reading, options);
  });
  const inspection = await within(work, options.timeoutMs, options.signal);
  if (inspection !== EXPIRED) return inspection;
  if (hasStarted) return work;
  const label = 'verify restore points';
  throw options.signal?.aborted
    ? cancelled(conn.address, label)
    : timedOut(conn.address, label, options.timeoutMs);
}

/** Examines a directory over a new connection. Returns false if that fails, which is only logged. */
export async function examineAlone(place: Place, names: string[] = []): Promise<boolean> {
  try {
    await withHost(place.hostId, (conn) => examine(conn, place, { names }, { timeoutMs: EXAMINE_MS }));
    return true;
  } catch (err) {
    logger().warn({ err, dir: place.dir }, 'cannot verify the restore points');
    return false;
  }
}

/** Like `examineAlone`, but waits only briefly. `names` are files to hash because they were bad elsewhere. */
export async function examineSoon(place: Place, names: string[] = []): Promise<void> {
  await within(examineAlone(place, names), WAIT_MS);
}

const findElsewhere = {
  en: 'Check that the host is running and that Deck can reach it. If it is lost, attach its backup disk to another host and search that host for restore points, or fetch an off-site copy.',
  zh: '请确认主机正在运行且 Deck 可以访问。若主机已损毁，请将其备份磁盘挂载到另一台主机并在该主机上查找恢复点，或取回异地副本。',
};

/** Records damage that was seen in one restore point, and marks the others that share the files. */
export async function reportDamage(id: string, report: DamageReport): Promise<void> {
  const row = await db().restorePoint.findUnique({ where: { id }, select: { clusterId: true } });
  const [point] = row ? await pointsOf({ clusterId: row.clusterId, id }) : [];
  if (!point) return;
  await setDamage(point, { ...damageOf(point.databases, report, point.damage), notFound: false });
  await examineSoon(placeOf(point));
}

/**
 * Runs work that reads a restore point, and records the damage if it throws RESTORE-POINT-DAMAGED. If the host is
 * unreachable, the error says where else to find the restore point.
 */
export async function noticingDamage<T>(id: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isAppError(error)) throw error;
    const { code, text, detail } = error;
    if (code === 'SSH-UNREACHABLE') throw new AppError(code, { ...text, ...detail, remedy: findElsewhere });
    if (code === 'RESTORE-POINT-DAMAGED')
      await reportDamage(id, { seen: detail.seen ?? '', files: detail.badFiles });
    throw error;
  }
}

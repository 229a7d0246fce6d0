import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { db } from '@/lib/platform/db/client';
import type { BackupPolicy, RestorePoint } from '@/lib/platform/db/generated/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { troublesOf } from './directories';
import { directoryKey, directoryOf, isGone } from './directory';
import type { Damage } from './evidence';
import type { DatabaseSummary } from './manifest';
import type { PinNote } from './pin-note';
import { pinNoteOf } from './pins';
import type { Selection } from './selection';

export type Policy = Omit<BackupPolicy, 'selection'> & { selection: Selection };
export type Point = Omit<RestorePoint, 'databases' | 'checkedAt' | 'damage' | 'pinNote'> & {
  pinNote?: PinNote | undefined;
  databases: DatabaseSummary[];
  /** Every one of its databases has passed a drill. */
  drilled: boolean;
  drilledDatabases: string[];
  /** Every file has been read since then. A backup reads all of its own files. */
  checkedAt: Date;
  damage: Damage | undefined;
  /** Its host or disk did not respond in the last round. */
  isUnreachable: boolean;
  /** It was not found because its disk is not there. */
  isUnmounted: boolean;
};

/** A restore that failed longer ago than this no longer protects its restore point. */
const RESUMABLE_MS = 7 * 86_400_000;

export async function policiesOf(clusterId: string): Promise<Policy[]> {
  return (await db().backupPolicy.findMany({ where: { clusterId }, orderBy: { name: 'asc' } })) as Policy[];
}

/** Throws NOT-FOUND. */
export async function getPolicy(clusterId: string, id: string): Promise<Policy> {
  const policy = await db().backupPolicy.findFirst({ where: { id, clusterId } });
  if (policy) return policy as Policy;
  throw new AppError('NOT-FOUND', { en: 'This backup policy does not exist.', zh: '该备份策略不存在。' });
}

/** Returns restore points, newest first. */
export async function pointsOf(where: {
  clusterId: string;
  policyId?: string;
  id?: string;
}): Promise<Point[]> {
  const points = await db().restorePoint.findMany({ where, orderBy: [{ takenAt: 'desc' }, { id: 'desc' }] });
  const drills = await db().restoreDrill.findMany({
    where: { status: 'passed', restorePointId: { in: points.map(({ id }) => id) } },
    select: { restorePointId: true, databases: true },
  });
  const drillsOf = groupBy(drills, ({ restorePointId }) => restorePointId ?? '');
  const troubles = await troublesOf(points.map(directoryOf));
  const unreachable = new Set(troubles.filter((each) => !isGone(each)).map(directoryKey));
  const unmounted = new Set(troubles.filter(isGone).map(directoryKey));
  return points.map((point) => {
    const databases = point.databases as unknown as DatabaseSummary[];
    const directory = directoryKey(directoryOf(point));
    const damage = point.status === 'damaged' ? (point.damage as unknown as Damage) : undefined;
    const passed = new Set(drillsOf.get(point.id)?.flatMap((drill) => drill.databases as string[]));
    return {
      ...point,
      databases,
      pinNote: pinNoteOf(point),
      drilled:
        passed.size > 0 && databases.every(({ path, tables }) => tables.length === 0 || passed.has(path)),
      drilledDatabases: [...passed].sort(),
      isUnreachable: unreachable.has(directory),
      isUnmounted: unmounted.has(directory) && damage?.notFound === true,
      checkedAt: point.checkedAt ?? point.takenAt,
      damage,
    };
  });
}

/** Throws NOT-FOUND. */
export async function getPoint(clusterId: string, id: string): Promise<Point> {
  const [point] = await pointsOf({ clusterId, id });
  if (point) return point;
  throw new AppError('NOT-FOUND', { en: 'This restore point does not exist.', zh: '该恢复点不存在。' });
}

/** Returns those of the restore points that a run of any cluster reads. With `resumable`, runs that stopped recently count too. */
export async function pointsInUse(ids: string[], resumable: boolean): Promise<Set<string>> {
  if (ids.length === 0) return new Set();
  const stopped = {
    status: { in: ['failed', 'interrupted'] },
    endedAt: { gt: new Date(Date.now() - RESUMABLE_MS) },
  };
  const runs = await db().run.findMany({
    where: {
      kind: { notIn: ['table-backup', 'delete-restore-point', 'verify-restore-point'] },
      OR: [{ status: { in: [...activeStatuses, 'paused'] } }, ...(resumable ? [stopped] : [])],
    },
    select: { plan: true },
  });
  const plans = JSON.stringify(runs);
  return new Set(ids.filter((id) => plans.includes(id)));
}

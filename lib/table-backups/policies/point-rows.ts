import 'server-only';
import type { Text } from '@/lib/core/text';
import { isFuture } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import {
  type Condition,
  conditionOf,
  type Damage,
  whyUnverified,
} from '@/lib/table-backups/restore-points/evidence';
import { hasDropPin, pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { type KeepReason, keepReasons } from '@/lib/table-backups/restore-points/retention';
import { pointsOf, policiesOf } from '@/lib/table-backups/restore-points/store';

/** Maximum number of tables that a row lists by name. */
const LISTED = 30;

export interface PointRow {
  id: string;
  takenAt: number;
  isFuture: boolean;
  status: string;
  condition: Condition;
  /** Every file has been read since then; 0 if Deck has never read them. */
  checkedAt: number;
  /** What the server replied, if the backup could not be verified. */
  unverified?: string | undefined;
  damage?: Pick<Damage, 'databases' | 'seen'> | undefined;
  /** Absent if the policy was deleted, or another Deck made it. */
  policy?: string | undefined;
  location: string;
  serverVersion: string;
  hasSettings: boolean;
  sizeBytes: number;
  newBytes: number;
  databases: number;
  tableCount: number;
  tables: { name: string; partitions: number; rows: number }[];
  pinned: boolean;
  pinReason?: Text | undefined;
  /** Only an administrator can unpin it. */
  hasDropPin: boolean;
  drilled: boolean;
  /** Empty if the policy's next backup deletes it. */
  keptFor: KeepReason[];
}

/** Returns a cluster's restore points for their page, newest first. */
export async function pointRows(clusterId: string): Promise<PointRow[]> {
  const [points, policies] = await Promise.all([pointsOf({ clusterId }), policiesOf(clusterId)]);
  const hosts = await db().host.findMany({
    where: { id: { in: [...new Set(points.map(({ hostId }) => hostId))] } },
    select: { id: true, address: true },
  });
  const now = new Date();
  const kept = new Map(
    policies.flatMap((policy) => [
      ...keepReasons(
        points.filter(({ policyId }) => policyId === policy.id),
        policy,
        now,
      ),
    ]),
  );
  return points.map((point) => {
    const { id, status, serverVersion, hasSettings, pinned, drilled } = point;
    const tables = point.databases.flatMap(({ path, tables }) =>
      tables.map(({ name, partitions, rows }) => ({ name: `${path}/${name}`, partitions, rows })),
    );
    const damage = point.isUnmounted ? undefined : point.damage;
    const checkedAt = point.checkedAt.getTime();
    return {
      condition: conditionOf({ ...point, checkedAt }, now.getTime()),
      checkedAt,
      unverified: whyUnverified(point.databases),
      damage: damage && { databases: damage.databases, seen: damage.seen },
      id,
      status,
      serverVersion,
      hasSettings,
      pinned,
      pinReason: pinReason(point),
      hasDropPin: hasDropPin(point),
      drilled,
      takenAt: point.takenAt.getTime(),
      isFuture: isFuture(point.takenAt, now),
      policy: policies.find((policy) => policy.id === point.policyId)?.name,
      location: `${hosts.find((host) => host.id === point.hostId)?.address ?? point.nodeAlias}:${point.path}`,
      sizeBytes: Number(point.sizeBytes),
      newBytes: Number(point.newBytes),
      databases: point.databases.length,
      tableCount: tables.length,
      tables: tables.slice(0, LISTED),
      keptFor: kept.get(id) ?? [],
    };
  });
}

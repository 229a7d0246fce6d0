import 'server-only';
import pMap from 'p-map';
import { groupBy } from '@/lib/core/group-by';
import { digestOf } from '@/lib/core/hashes/digest';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { within } from '@/lib/protocols/dolphindb/deadline';
import { directoryOf } from '@/lib/table-backups/restore-points/directory';
import {
  damageAfter,
  examineAlone,
  type Place,
  placeKey,
  placeOf,
  setDamage,
} from '@/lib/table-backups/restore-points/examine';
import { directoryFindings } from '@/lib/table-backups/restore-points/identity';
import { type Inspection, inspectFiles } from '@/lib/table-backups/restore-points/inspect-files';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';

const TIMEOUT_MS = 120_000;
const EXAMINE_WAIT_MS = 20_000;

/** Returns undefined if the disk is not there, which says nothing about its files. */
function inspectSizes(first: Point, points: Point[]): Promise<Inspection | undefined> {
  return withHost(first.hostId, async (conn) => {
    const found = await inspectFiles(conn, placeOf(first).dir, points, {}, { timeoutMs: TIMEOUT_MS });
    if (found.notFound.size === 0) return found;
    return (await directoryFindings(conn, directoryOf(first))).length === 0 ? found : undefined;
  });
}

/** Only hashes can end damage. They are read again when something has changed, and not in every round. */
async function recheck(place: Place, damaged: Point[], { bad, unusable }: Inspection): Promise<void> {
  const examined = singleton('examined-damage', () => new Map<string, string>());
  let hasChanged = false;
  for (const { id, damage } of damaged) {
    const state = digestOf([damage, bad.get(id) ?? [], unusable.get(id) ?? '']);
    hasChanged ||= examined.get(id) !== state;
    examined.set(id, state);
  }
  if (hasChanged && !(await examineAlone(place))) for (const { id } of damaged) examined.delete(id);
}

/** Compares the files of some restore points of one directory with their lists, by presence and size. Throws SSH errors. */
export async function compareSizesOf(all: Point[]): Promise<void> {
  const points = all.filter(({ status, isUnreachable }) => status !== 'deleting' && !isUnreachable);
  const [first] = points;
  const found = first && (await inspectSizes(first, points));
  if (!found) return;
  // At once, because an examination can wait hours for a scrub.
  for (const point of points.filter(({ damage }) => !damage)) {
    const damage = damageAfter(found, point);
    if (damage) await setDamage(point, damage);
  }
  const damaged = points.filter(({ damage }) => damage);
  if (damaged.length > 0) await within(recheck(placeOf(first), damaged, found), EXAMINE_WAIT_MS);
}

/** Does so for all restore points of a cluster. A large directory continues in the background. */
export async function compareSizes(clusterId: string): Promise<void> {
  const places = groupBy(await pointsOf({ clusterId }), (point) => placeKey(placeOf(point)));
  const errors: unknown[] = [];
  const compare = (points: Point[]) => compareSizesOf(points).catch((error: unknown) => errors.push(error));
  await within(pMap(places.values(), compare, { concurrency: 2 }), TIMEOUT_MS);
  if (errors.length > 0) throw errors[0];
}

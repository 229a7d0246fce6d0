import 'server-only';
import { posix } from 'node:path';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { examine, type Place, pointsAt } from '@/lib/table-backups/restore-points/examine';
import { SPARE_DIR } from '@/lib/table-backups/restore-points/layout';
import type { Point } from '@/lib/table-backups/restore-points/store';
import { CheckedFiles } from './checked-files';
import { recordingDamage } from './damage';
import { downloadPoint } from './download';
import { withFolder } from './folder';
import { HostStore } from './host-store';
import { pointsDir } from './layout';
import { withConnector, withStore } from './open-store';
import { readCopy } from './read-copy';
import type { Store } from './store';
import { targetById } from './targets';

interface Options {
  timeoutMs: number;
  signal: AbortSignal;
}

/** Downloads a restore point's bad files from its off-site copy. Returns false if it has none. */
async function fetchSpares(
  { id, policyId, damage }: Point,
  spare: HostStore,
  signal: AbortSignal,
): Promise<boolean> {
  const copy = policyId && (await db().offsiteCopy.findFirst({ where: { policyId, pointId: id } }));
  if (!copy) return false;
  const target = await targetById(copy.targetId);
  const folder = { targetId: copy.targetId, policyId };
  const download = async (store: Store) => {
    const whole = await readCopy(store, await store.list(pointsDir(policyId)), copy, copy.manifestSha256);
    const files = whole.files.filter(({ path }) => damage?.files.includes(path));
    const reading = new CheckedFiles();
    await recordingDamage(store, folder, reading, () =>
      downloadPoint(store, { ...whole, files }, spare, () => {}, reading),
    );
  };
  await withFolder(folder, () =>
    withConnector(signal, (connector) => withStore(target, connector, download)),
  );
  return true;
}

/** Repairs the damaged restore points of a place from their off-site copies. Returns the number of files repaired. */
export async function repairFromCopies(
  conn: HostConnection,
  place: Place,
  options: Options,
): Promise<number> {
  const dir = posix.join(place.dir, '..', SPARE_DIR);
  let repaired = 0;
  for (const { id } of await pointsAt(place)) {
    // An earlier repair may have fixed this one too. A restore point without its manifest must be fetched whole.
    const point = (await pointsAt(place)).find((each) => each.id === id);
    if (!point?.damage?.databases || point.damage.lasting) continue;
    try {
      if (await fetchSpares(point, new HostStore(conn, dir, options.signal, '022'), options.signal))
        repaired += (await examine(conn, place, { repair: true }, options)).repaired;
    } catch (err) {
      if (!isAppError(err) || options.signal.aborted) throw err;
      logger().warn({ err, point: id }, 'cannot repair a restore point from its off-site copy');
    } finally {
      await conn.exec(shell`rm -rf ${dir}`, { timeoutMs: 600_000, check: false, partial: true });
    }
  }
  return repaired;
}

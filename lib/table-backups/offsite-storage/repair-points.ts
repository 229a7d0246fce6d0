import 'server-only';
import { posix } from 'node:path';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import type { OffsiteCopy } from '@/lib/platform/db/generated/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { examine, type Place, pointsAt } from '@/lib/table-backups/restore-points/examine';
import { SPARE_DIR } from '@/lib/table-backups/restore-points/layout';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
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

/** Returns a restore point's off-site copies, the undamaged ones first. */
export async function copiesOfPoint({ id: pointId, policyId }: Point): Promise<OffsiteCopy[]> {
  if (!policyId) return [];
  const copies = await db().offsiteCopy.findMany({ where: { policyId, pointId }, orderBy: { id: 'asc' } });
  return copies.toSorted((a, b) => Number(a.damage !== null) - Number(b.damage !== null));
}

/** Downloads the files of a copy that `choose` returns, with its manifest. Those that `into` has intact stay. */
export async function downloadFiles(
  copy: OffsiteCopy,
  into: Store,
  signal: AbortSignal,
  choose: (files: PointFile[]) => PointFile[] | Promise<PointFile[]>,
): Promise<void> {
  const { targetId, policyId } = copy;
  const target = await targetById(targetId);
  const folder = { targetId, policyId };
  const download = async (store: Store) => {
    const whole = await readCopy(store, await store.list(pointsDir(policyId)), copy, copy.manifestSha256);
    const files = await choose(whole.files);
    const reading = new CheckedFiles();
    await recordingDamage(store, folder, reading, () =>
      downloadPoint(store, { ...whole, files }, into, () => {}, reading),
    );
  };
  await withFolder(folder, () =>
    withConnector(signal, (connector) => withStore(target, connector, download)),
  );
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
    // An earlier repair may have fixed this one too. One without its manifest is made again only on request.
    const point = (await pointsAt(place)).find((each) => each.id === id);
    if (!point?.damage?.databases || point.damage.lasting) continue;
    try {
      const [copy] = await copiesOfPoint(point);
      if (!copy) continue;
      await downloadFiles(copy, new HostStore(conn, dir, options.signal, '022'), options.signal, (files) =>
        files.filter(({ path }) => point.damage?.files.includes(path)),
      );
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

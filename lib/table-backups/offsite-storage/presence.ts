// Whether the files of off-site copies are still there. Listings tell that without downloading them.
import 'server-only';
import { createHash } from 'node:crypto';
import { onShutdown } from '@/lib/core/async/shutdown';
import { isAppError } from '@/lib/core/errors/errors';
import { digestOf } from '@/lib/core/hashes/digest';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { damageOf } from '@/lib/table-backups/restore-points/damaged-files';
import { setTrouble, storageOf } from '@/lib/table-backups/restore-points/directories';
import { CheckedFiles } from './checked-files';
import { badFilesOf, contentsOf, copiesOf, recordingDamage, setCopyDamage } from './damage';
import { cursorOf, type Folder, whileIdle } from './folder';
import { filesDir, pointsDir } from './layout';
import { withConnector, withStore } from './open-store';
import type { Listing, Store } from './store';
import { targetById } from './targets';
import type { Transfer } from './transfer';

const MAX_MS = 24 * 3_600_000;
const KEYS_PER_REQUEST = 1000;

/** Runs background work on a folder, which gives way to a run that needs it. Throws the errors of the target. */
export function inBackground(folder: Folder, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  return whileIdle(folder, async (stop) => {
    const timer = setTimeout(() => stop.abort(), MAX_MS).unref();
    const forget = onShutdown(() => stop.abort());
    try {
      await work(stop.signal);
    } catch (error) {
      const seen = (isAppError(error) && error.detail.seen) || '';
      if (seen.includes('NoSuchBucket'))
        for (const copy of await copiesOf(folder)) await setCopyDamage(copy, damageOf([], { seen }));
      throw error;
    } finally {
      clearTimeout(timer);
      forget();
    }
  });
}

/** Notes the files that `listing` lacks or has with another size, and rereads those that were bad and are there. */
export async function checkPresence(
  store: Store,
  folder: Folder,
  listing: Listing,
  reading: CheckedFiles,
): Promise<{ objects: Transfer[]; present: Transfer[]; ids: string[] }> {
  const { objects, ids } = await contentsOf(store, folder);
  const present = await reading.checkListed(store, listing, objects);
  const known = await badFilesOf(folder);
  await reading.verify(
    store,
    present.filter(({ sha256 }) => known.has(sha256)),
  );
  return { objects, present, ids };
}

function hashOf(listing: Listing): string {
  const hash = createHash('sha256');
  for (const [path, bytes] of listing) hash.update(`${path} ${bytes} ${listing.cold?.has(path)}\n`);
  return hash.digest('hex');
}

/** Downloads manifests and file lists only if something has changed. Returns how many pages the listings had. */
async function compareListings(store: Store, folder: Folder): Promise<number> {
  const points = await store.list(pointsDir(folder.policyId));
  const files = await store.list(filesDir(folder.policyId));
  const listed = [points, files].map(hashOf);
  const state = async (): Promise<string> =>
    digestOf([listed, (await copiesOf(folder)).map(({ id, damage }) => [id, damage])]);
  const compared = singleton('offsite-listings', () => new Map<string, string>());
  const { place } = cursorOf(folder);
  if (compared.get(place) !== (await state())) {
    const reading = new CheckedFiles();
    await recordingDamage(store, folder, reading, () => checkPresence(store, folder, files, reading));
    compared.set(place, await state());
  }
  return 1 + Math.ceil(files.size / KEYS_PER_REQUEST);
}

/**
 * Records which of a folder's copies have lost files or got them back, or else that its target cannot be read.
 * Returns how many list requests a provider may charge for. Throws the errors of the target.
 */
export async function watchFolder(folder: Folder): Promise<number> {
  const target = await targetById(folder.targetId);
  const { location } = target;
  const at = storageOf(target.id);
  let pages = 0;
  const compare = async (store: Store): Promise<void> => {
    pages = await compareListings(store, folder);
    await setTrouble(at, undefined);
  };
  await inBackground(folder, (signal) =>
    location.kind === 'host'
      ? withHost(location.hostId, (conn) =>
          withStore(target, { signal, connect: async () => conn, unattended: true }, compare),
        )
      : withConnector(signal, (connector) => withStore(target, connector, compare)),
  ).catch(async (error: unknown) => {
    // The round that watches directories reports a missing disk, and sees its return sooner.
    if (isAppError(error) && error.code !== 'BACKUP-DIRECTORY-CHANGED')
      await setTrouble(at, { ...at, address: target.name, state: 'unreachable', seen: error.text.en });
    throw error;
  });
  return location.kind === 'host' ? 0 : pages;
}

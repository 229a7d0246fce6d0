import 'server-only';
import { logger } from '@/lib/core/logger';
import { isFuture, latestCredible } from '@/lib/core/time/clock';
import { about, scheduleActor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { CheckedFiles } from './checked-files';
import { recordingDamage, recordReading } from './damage';
import { cursorOf, type Folder } from './folder';
import { filesDir } from './layout';
import { withConnector, withStore } from './open-store';
import { checkPresence, inBackground } from './presence';
import { repairFolder } from './repair';
import { batchesOf, type Store, totalBytes } from './store';
import { targetById } from './targets';

/** A file can wait for two passes, which must be less than `VERIFIED_DAYS`. */
const SCRUBS_PER_PASS = 10;

/** Returns how many bytes one scrub may read, given the size of the folder. */
export type Budget = (folderBytes: number) => number;
const dailyBudget: Budget = (bytes) => Math.max(2 ** 30, bytes / SCRUBS_PER_PASS);

/** Checks that all files are there, and reads the known bad ones and the next part of the pass. Returns what a finished pass has proven. */
async function readNext(store: Store, folder: Folder, reading: CheckedFiles, now: Date, budget: Budget) {
  const listing = await store.list(filesDir(folder.policyId));
  const { objects, present, ids } = await checkPresence(store, folder, listing, reading);
  const where = cursorOf(folder);
  const cursor = await db().scrubCursor.findUnique({ where });
  const start =
    cursor?.after && !isFuture(cursor.passStartedAt, now) ? cursor : { after: '', passStartedAt: now };
  const lastAt = cursor?.lastAt ?? new Date(0);
  const data = { after: start.after, passStartedAt: start.passStartedAt, lastAt };
  await db().scrubCursor.upsert({ where, create: { ...where, ...data }, update: data });
  const ahead = present.filter(({ sha256 }) => sha256 > start.after);
  let left = budget(totalBytes(objects));
  const today = ahead.filter(({ bytes }) => {
    left -= bytes;
    return left + bytes > 0;
  });
  for (const batch of batchesOf(today)) {
    // The cursor may pass a bad file only when that is on record.
    if ((await reading.verify(store, batch)).length > 0) await recordReading(store, folder, reading);
    await moveCursor(folder, data, batch.at(-1)?.sha256 ?? '');
  }
  return today.length === ahead.length ? { ids, cursor: data } : undefined;
}

/** Moves the cursor unless its pass was restarted. Returns whether it did. */
async function moveCursor(folder: Folder, cursor: { after: string }, after: string): Promise<boolean> {
  const where = { ...cursorOf(folder), after: cursor.after };
  const { count } = await db().scrubCursor.updateMany({ where, data: { after } });
  if (count > 0) cursor.after = after;
  return count > 0;
}

async function scrub(folder: Folder, now: Date, budget: Budget, signal: AbortSignal): Promise<void> {
  const target = await targetById(folder.targetId);
  const reading = new CheckedFiles();
  const sources = await withConnector(signal, (connector) =>
    withStore(target, { ...connector, unattended: true }, async (store) => {
      const pass = await recordingDamage(store, folder, reading, () =>
        readNext(store, folder, reading, now, budget),
      );
      if (pass && (await moveCursor(folder, pass.cursor, ''))) {
        const checkedAt = pass.cursor.passStartedAt;
        await db().offsiteCopy.updateMany({
          where: {
            id: { in: pass.ids },
            OR: [
              { checkedAt: null },
              { checkedAt: { lt: checkedAt } },
              { checkedAt: { gt: latestCredible() } },
            ],
          },
          data: { checkedAt },
        });
      }
      const used = await repairFolder(store, folder, reading, connector);
      if (used.length > 0) await recordReading(store, folder, reading);
      return used;
    }),
  );
  // Damage that this scrub found must not look newer than it.
  const lastAt = new Date(Math.max(now.getTime(), Date.now()));
  await db().scrubCursor.updateMany({ where: cursorOf(folder), data: { lastAt } });
  for (const point of sources)
    await writeAudit(db(), scheduleActor, {
      action: 'offsite-copy.repair',
      details: { point, target: target.name },
      ...about('offsite-target', target.id, target.name),
    });
  const read = { files: reading.good.size, bytes: reading.bytes, badFiles: reading.bad.size };
  logger().info({ ...folder, ...read }, 'scrubbed off-site copies');
}

/** Rereads the next part of a folder, records what is bad, and repairs it. Gives way to a run that needs the folder. Throws the errors of the target. */
export function scrubFolder(folder: Folder, now: Date, budget = dailyBudget): Promise<void> {
  return inBackground(folder, (signal) => scrub(folder, now, budget, signal));
}

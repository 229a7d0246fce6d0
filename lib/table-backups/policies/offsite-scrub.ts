import 'server-only';
import { groupBy } from '@/lib/core/group-by';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { isFuture } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { evidenceOf } from '@/lib/table-backups/offsite-storage/damage';
import { cursorOf } from '@/lib/table-backups/offsite-storage/folder';
import { scrubFolder } from '@/lib/table-backups/offsite-storage/scrub';

const EVERY_MS = 24 * 3_600_000;
const RETRY_MS = 30 * 60_000;

const memory = () => singleton('offsite-scrub', () => ({ failedAt: new Map<string, number>() }));

/** Scrubs, one after the other, the folders that were last read a day ago or have new damage. */
export async function scrubDueCopies(now: Date): Promise<void> {
  const copies = await db().offsiteCopy.findMany({
    select: { targetId: true, policyId: true, checkedAt: true, damage: true, databases: true },
    orderBy: { id: 'asc' },
  });
  const { failedAt } = memory();
  for (const [place, group] of groupBy(copies, (copy) => cursorOf(copy).place)) {
    const first = group[0];
    const evidence = group.map(evidenceOf);
    const cursor = await db().scrubCursor.findUnique({ where: { place } });
    const lastAt = cursor?.lastAt.getTime() ?? Math.min(...evidence.map(({ checkedAt = 0 }) => checkedAt));
    const isDue =
      now.getTime() - lastAt >= EVERY_MS ||
      isFuture(lastAt, now) ||
      evidence.some(({ damage }) => damage && damage.at > lastAt && !isFuture(damage.at, now));
    if (!first || !isDue || Math.abs(now.getTime() - (failedAt.get(place) ?? 0)) < RETRY_MS) continue;
    const folder = { targetId: first.targetId, policyId: first.policyId };
    await scrubFolder(folder, now).catch((err: unknown) => {
      noteFault(err);
      failedAt.set(place, Math.max(now.getTime(), Date.now()));
      logger().warn({ err, ...folder }, 'cannot scrub off-site copies');
    });
  }
}

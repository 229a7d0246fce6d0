import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { db, type Tx } from '@/lib/db/client';
import type { OffsiteCopy } from '@/lib/db/generated/client';
import { AppError, isAppError } from '@/lib/errors';
import { summarise } from '@/lib/restore-points/manifest';
import { json } from '@/lib/runs/store';
import { sha256 } from '@/lib/sha256';
import type { Text } from '@/lib/text';
import { copiesIn, manifestPath } from './layout';
import { withStoreBriefly } from './open-store';
import { type Described, describeCopy } from './read-copy';
import { targetById } from './targets';

/** Returns the columns that a copy and a restore point both take from the manifest. */
export function summaryOf({ manifest, manifestText }: Described) {
  return {
    takenAt: new Date(manifest.takenAt),
    serverVersion: manifest.serverVersion,
    databases: json(summarise(manifest)),
    hasSettings: manifest.settingsFile !== null,
    sizeBytes: manifest.files.bytes,
    manifestSha256: sha256(manifestText),
  };
}

/** Adds a complete copy to Deck's index of a target. */
export async function recordCopy(
  tx: Pick<Tx, 'offsiteCopy'>,
  targetId: string,
  described: Described,
): Promise<void> {
  const { id: pointId, policy, cluster } = described.manifest;
  const key = { targetId, policyId: policy.id, pointId };
  const data = {
    ...summaryOf(described),
    policyName: policy.name,
    sourceClusterId: cluster.id,
    sourceName: cluster.name,
  };
  await tx.offsiteCopy.upsert({
    where: { targetId_policyId_pointId: key },
    create: { ...key, ...data },
    update: data,
  });
}

/** Throws NOT-FOUND. */
export async function getCopy(id: string, sourceClusterId: string): Promise<OffsiteCopy> {
  const copy = await db().offsiteCopy.findFirst({ where: { id, sourceClusterId } });
  if (copy) return copy;
  throw new AppError('NOT-FOUND', { en: 'This off-site copy does not exist.', zh: '该异地副本不存在。' });
}

export interface ScanResult {
  found: number;
  /** The first few copies that cannot be used. */
  unreadable: { path: string; message: Text; seen: string }[];
}

const SCAN_MS = 120_000;
const MOST_UNREADABLE = 20;

/** Updates Deck's index to match a target, without changing the target. Calling it again continues a scan that timed out. */
export async function scanTarget({ id: targetId }: { id: string }, actor: Actor): Promise<ScanResult> {
  const target = await targetById(targetId);
  // Read before the listing, so that a copy that finishes during the scan is not taken for a missing one.
  const rows = await db().offsiteCopy.findMany({
    where: { targetId },
    select: { id: true, policyId: true, pointId: true },
    orderBy: { id: 'asc' },
  });
  const known = new Set(rows.map(manifestPath));
  const unreadable: ScanResult['unreadable'] = [];
  await withStoreBriefly(target, SCAN_MS, async (store) => {
    const listing = await store.list('points');
    for (const { id } of rows.filter((row) => !listing.has(manifestPath(row))))
      await db().offsiteCopy.deleteMany({ where: { id } });
    for (const copy of copiesIn(listing).reverse()) {
      const path = manifestPath(copy);
      if (!copy.isComplete || known.has(path)) continue;
      try {
        await recordCopy(db(), targetId, await describeCopy(store, listing, copy));
      } catch (error) {
        if (!isAppError(error) || !error.code.startsWith('RESTORE-POINT-')) throw error;
        unreadable.push({ path, message: error.text, seen: error.detail.seen?.slice(0, 300) ?? '' });
      }
    }
  });
  await writeAudit(db(), actor, {
    action: 'offsite-target.scan',
    ...about('offsite-target', targetId, target.name),
  });
  return {
    found: await db().offsiteCopy.count({ where: { targetId } }),
    unreadable: unreadable.slice(0, MOST_UNREADABLE),
  };
}

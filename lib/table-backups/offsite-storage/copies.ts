import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Text } from '@/lib/core/text';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { OffsiteCopy } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { damageOf } from '@/lib/table-backups/restore-points/damaged-files';
import { MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';
import { summarise } from '@/lib/table-backups/restore-points/manifest';
import { setCopyDamage } from './damage';
import { isUnreadable } from './errors';
import { cursorOf } from './folder';
import { copiesIn, ENCRYPTED_SUFFIX, fileListPath, manifestPath } from './layout';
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

/** Adds a complete copy to Deck's index of a target. `checkedAt`: every file has been read back since then. */
export async function recordCopy(
  tx: Pick<Tx, 'offsiteCopy'>,
  targetId: string,
  described: Described,
  checkedAt: Date | null,
): Promise<void> {
  const { id: pointId, policy, cluster } = described.manifest;
  const key = { targetId, policyId: policy.id, pointId };
  const data = {
    ...summaryOf(described),
    checkedAt,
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
const MAX_UNREADABLE = 20;
const NEEDS_KEY: Text = {
  en: 'This storage holds encrypted copies. Edit the target, enter their encryption key, and scan again.',
  zh: '该存储中有加密的副本。请编辑目标，填入其加密密钥后重新扫描。',
};
const WRONG_KEY: Text = {
  en: 'The target’s encryption key does not decrypt this copy. Edit the target, enter the key that the copy was made with, and scan again.',
  zh: '目标的加密密钥无法解密该副本。请编辑目标，填入创建副本时使用的密钥后重新扫描。',
};
const NO_MANIFEST: Text = {
  en: 'This copy has lost its manifest, so Deck marked it as damaged. Verify it to repair it from its restore point.',
  zh: '该副本的清单文件已丢失，Deck 已将其标记为损坏。请校验该副本，以便从其恢复点修复。',
};
const GONE: Text = {
  en: 'This copy is no longer in the storage, so Deck removed it from the list.',
  zh: '存储中已没有该副本，Deck 已将其从列表中移除。',
};
const NOT_ENCRYPTED: Text = {
  en: 'This storage also holds unencrypted copies. To use them, add it again as a target without encryption.',
  zh: '该存储中还有未加密的副本。如需使用，请另外添加一个不加密的目标。',
};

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
  await withStoreBriefly(target, SCAN_MS, async (store, raw) => {
    const listing = await store.list('points');
    const isEncrypted = target.encryptionKeySealed !== null;
    const manifests = [...(isEncrypted ? await raw.list('points') : listing).keys()];
    const other = manifests.find((path) =>
      path.endsWith(MANIFEST_FILE + (isEncrypted ? '' : ENCRYPTED_SUFFIX)),
    );
    if (other) unreadable.push({ path: other, message: isEncrypted ? NOT_ENCRYPTED : NEEDS_KEY, seen: '' });
    for (const row of rows.filter((each) => !listing.has(manifestPath(each)))) {
      const path = manifestPath(row);
      const isLeft = listing.has(fileListPath(row));
      const where = { id: row.id };
      const copy = isLeft ? await db().offsiteCopy.findUnique({ where }) : null;
      if (copy) await setCopyDamage(copy, damageOf([], { seen: `${path}: missing` }));
      else await db().offsiteCopy.deleteMany({ where });
      unreadable.push({ path, message: isLeft ? NO_MANIFEST : GONE, seen: '' });
    }
    for (const copy of copiesIn(listing).reverse()) {
      const path = manifestPath(copy);
      if (!copy.isComplete || known.has(path)) continue;
      try {
        const described = await describeCopy(store, listing, copy);
        await db().$transaction(async (tx) => {
          await recordCopy(tx, targetId, described, null);
          // A pass that began without this copy has skipped some of its files.
          await tx.scrubCursor.deleteMany({ where: cursorOf({ targetId, policyId: copy.policyId }) });
        });
      } catch (error) {
        if (!isUnreadable(error)) throw error;
        const seen = error.detail.seen?.slice(0, 300) ?? '';
        unreadable.push({ path, message: error.detail.isWrongKey ? WRONG_KEY : error.text, seen });
      }
    }
  });
  await writeAudit(db(), actor, {
    action: 'offsite-target.scan',
    ...about('offsite-target', targetId, target.name),
  });
  return {
    found: await db().offsiteCopy.count({ where: { targetId } }),
    unreadable: unreadable.slice(0, MAX_UNREADABLE),
  };
}

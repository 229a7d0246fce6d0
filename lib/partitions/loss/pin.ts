import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { Damage } from '@/lib/table-backups/restore-points/evidence';
import { hasDropPin, type PinnedDrop } from '@/lib/table-backups/restore-points/pin-note';
import { pinOf, storePin } from '@/lib/table-backups/restore-points/pins';
import { isUsable } from '@/lib/table-backups/restore-points/retention';
import type { Loss } from './types';

/** Pins the restore points that hold the partitions, unless this run has done so. Throws LOSS-POINT-GONE. */
export async function pinHolder(
  tx: Tx,
  { database, restorePoints }: Pick<Loss, 'database' | 'restorePoints'>,
  run: Omit<PinnedDrop, 'database'>,
  actor: Actor,
): Promise<void> {
  for (const { id } of restorePoints) {
    const select = { status: true, damage: true };
    const row = await tx.restorePoint.findUnique({ where: { id }, select });
    if (!row || !isUsable({ ...row, damage: (row.damage as Damage | null) ?? undefined }, database))
      throw new AppError('LOSS-POINT-GONE', {
        en: `Restore point ${id}, which held the partitions, has just been deleted or found damaged.`,
        zh: `保存这些分区的恢复点 ${id} 刚被删除或被发现已损坏。`,
        remedy: {
          en: 'Back up the database on the Backups tab, then try again.',
          zh: '请在“备份”页备份该数据库，然后重试。',
          targets: ['operation table-backup'],
        },
      });
    const pin = await pinOf(tx, { id });
    if (!hasDropPin(pin) || !pin.pinNote?.drops.some(({ runId }) => runId === run.runId))
      await storePin(tx, id, { pinned: true, drop: { ...run, database } }, actor);
  }
}

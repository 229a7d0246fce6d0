import 'server-only';
import type { Text } from '@/lib/core/text';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { RestorePoint } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { type PinNote, type Pinned, type PinnedDrop, pinReason } from './pin-note';

export const pinNoteOf = ({ pinNote }: Pick<RestorePoint, 'pinNote'>): PinNote | undefined =>
  (pinNote as PinNote | null) ?? undefined;

export async function pinOf(tx: Tx, where: { id: string; clusterId?: string }): Promise<Pinned> {
  const row = await tx.restorePoint.findFirstOrThrow({ where });
  return { pinned: row.pinned, pinNote: pinNoteOf(row) };
}

/** Returns why restore points are pinned, by the id of their cluster and their own, as `CLUSTER POINT`. */
export async function pinReasons(ids: string[]): Promise<Map<string, Text | undefined>> {
  const reasons = new Map<string, Text | undefined>();
  for (const row of await db().restorePoint.findMany({ where: { id: { in: ids }, pinned: true } }))
    reasons.set(`${row.clusterId} ${row.id}`, pinReason({ pinned: true, pinNote: pinNoteOf(row) }));
  return reasons;
}

interface PinChange {
  pinned: boolean;
  reason?: string | undefined;
  drop?: PinnedDrop;
}

function nextNote({ pinned, pinNote }: Pinned, { reason, drop }: PinChange, { userName }: Actor): PinNote {
  const kept = pinned ? pinNote : undefined;
  return {
    // A further drop needs the pin as long as the first did.
    at: (drop ? undefined : kept?.at) ?? Date.now(),
    by: (reason ? undefined : kept?.by) ?? userName,
    reason: reason || kept?.reason,
    isForDrop: Boolean(drop ?? kept?.isForDrop),
    drops: [...(pinNote?.drops ?? []).filter(({ runId }) => runId !== drop?.runId), ...(drop ? [drop] : [])],
  };
}

const audited = ({ pinned, pinNote }: Pinned): object => ({
  pinned,
  reason: pinned ? pinNote?.reason : undefined,
});

/** Pinning again never takes a drop's claim away. */
export async function storePin(tx: Tx, pointId: string, change: PinChange, actor: Actor): Promise<void> {
  const { pinned, reason, drop } = change;
  const before = await pinOf(tx, { id: pointId });
  const note = pinned ? nextNote(before, change, actor) : before.pinNote;
  const { clusterId, cluster } = await tx.restorePoint.update({
    where: { id: pointId, status: { not: 'deleting' } },
    data: { pinned, ...(note && { pinNote: json(note) }) },
    select: { clusterId: true, cluster: { select: { name: true } } },
  });
  await writeAudit(tx, actor, {
    action: pinned ? 'restore-point.pin' : 'restore-point.unpin',
    ...about('cluster', clusterId, cluster.name),
    details: { point: pointId, ...(reason && { reason }), ...(drop && { runId: drop.runId }) },
    change: { before: audited(before), after: audited({ pinned, pinNote: note }) },
  });
}

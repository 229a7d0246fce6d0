// Releases up to 0.11 stored no note with a pin. Their audit entry, and a run of the same user at that time, tell the same.
import 'server-only';
import { db } from '@/lib/platform/db/client';
import type { RestorePoint } from '@/lib/platform/db/generated/client';
import { oldestFirst } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { json } from '@/lib/runs/store';
import { readablePlan } from '@/lib/runs/stored-plan';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import type { PinNote, PinnedDrop } from '@/lib/table-backups/restore-points/pin-note';
import { inPages } from './pages';

const DELETING_STEPS = ['drop-partitions', 'set-retention-policy'];
/** A run pins in the transaction that creates it, which lasts no longer than this. */
const CREATION_MS = 5000;

async function noteOf({ id, clusterId, databases }: RestorePoint): Promise<PinNote | undefined> {
  const entries = await db().auditEntry.findMany({
    where: { objectId: clusterId, action: 'restore-point.pin' },
    orderBy: { id: 'desc' },
  });
  const own = entries.filter(({ details }) => (details as { point?: string } | null)?.point === id);
  const [last] = own;
  if (!last) return undefined;
  const runs = await db().run.findMany({
    where: {
      clusterId,
      kind: { in: ['drop-partitions', 'set-retention'] },
      OR: own.map(({ at, userName }) => ({
        requestedBy: userName,
        createdAt: { lte: new Date(at.getTime() + CREATION_MS) },
        OR: [{ endedAt: null }, { endedAt: { gte: at } }],
      })),
    },
    select: { id: true, plan: true },
    orderBy: oldestFirst,
  });
  const drops = runs.flatMap((run) =>
    planSteps(readablePlan(run) ?? { stages: [] }).flatMap(({ action, args }): PinnedDrop[] => {
      if (!DELETING_STEPS.includes(action)) return [];
      const { database, before } = args as { database: string; before?: unknown };
      if (!(databases as unknown as DatabaseSummary[]).some(({ path }) => path === database)) return [];
      return [{ runId: run.id, database, ...(typeof before === 'string' && { before }) }];
    }),
  );
  return { at: last.at.getTime(), by: last.userName, isForDrop: drops.length > 0, drops };
}

export async function addPinNotes(): Promise<void> {
  for await (const point of inPages((page) => db().restorePoint.findMany(page))) {
    const note = point.pinned && !point.pinNote && (await noteOf(point));
    if (note) await db().restorePoint.update({ where: { id: point.id }, data: { pinNote: json(note) } });
  }
}

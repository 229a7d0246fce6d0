// Releases up to 0.11 stored these facts only as text. The patterns are frozen copies of their wording.
import 'server-only';
import { db } from '@/lib/platform/db/client';
import { Prisma, type RestorePoint } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import type { RunError } from '@/lib/runs/view';
import type { Damage } from '@/lib/table-backups/restore-points/evidence';
import { inPages } from './pages';

const NO_MANIFEST = /manifest\.json: not found$/;
const FAILED_START = /^.* did not start: [^.]*\. ?/;

/** Returns undefined if the stored damage lacks nothing. */
function completed({ damage, takenAt }: RestorePoint): Damage | undefined {
  const stored = damage as Damage | null;
  // Without details, all files must match before the damage ends.
  if (!stored) return { at: takenAt.getTime(), files: ['data/'], databases: null, seen: '' };
  return NO_MANIFEST.test(stored.seen) ? { notFound: true, ...stored } : undefined;
}

export async function describeDamage(): Promise<void> {
  for await (const point of inPages((page) => db().restorePoint.findMany(page))) {
    const damage = point.status === 'damaged' && completed(point);
    if (damage) await db().restorePoint.update({ where: { id: point.id }, data: { damage: json(damage) } });
  }
}

export async function addStartCauses(): Promise<void> {
  const select = { id: true, steps: { where: { error: { not: Prisma.DbNull } } } };
  for await (const { steps } of inPages((page) => db().run.findMany({ ...page, select })))
    for (const { runId, key, error } of steps) {
      const stored = error as Partial<RunError> | null;
      const said = stored?.text?.en ?? '';
      if (stored?.startCause !== undefined || !FAILED_START.test(said)) continue;
      const data = { error: json({ ...stored, startCause: said.replace(FAILED_START, '') }) };
      await db().runStep.update({ where: { runId_key: { runId, key } }, data });
    }
}

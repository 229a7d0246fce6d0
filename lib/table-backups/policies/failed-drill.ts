import 'server-only';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import type { DrillReport } from '@/lib/table-backups/restore/drill-report';
import type { Policy } from '@/lib/table-backups/restore-points/store';

const DRILLS = 100;

interface DrillRow {
  status: string;
  runId: string | null;
}

async function passedWithin(id: string): Promise<string[]> {
  const row = await db().restoreDrill.findUnique({ where: { id }, select: { report: true } });
  const { results = [] } = (row?.report ?? {}) as Partial<DrillReport>;
  return results.filter(({ error }) => !error).map(({ database }) => database);
}

/** Returns the drill that decides a policy's state: its newest, unless that passed and an earlier one failed on one of `databases` that has not passed since. */
export async function decidingDrill(
  policy: Policy,
  databases: string[],
  now: number,
): Promise<DrillRow | undefined> {
  const drills = await db().restoreDrill.findMany({
    where: { clusterId: policy.clusterId, policyId: policy.id, startedAt: { lte: latestCredible(now) } },
    orderBy: { startedAt: 'desc' },
    select: { id: true, status: true, runId: true, databases: true, restorePointId: true },
    take: DRILLS,
  });
  if (drills[0]?.status !== 'passed') return drills[0];
  const covered = new Set(databases);
  // The newest restore point that later drills restored each database from. Ids sort by time.
  const later = new Map<string, string>();
  for (const drill of drills) {
    const pointId = drill.restorePointId ?? '';
    const paths = (drill.databases as string[]).filter((path) => {
      const newest = later.get(path);
      return covered.has(path) && (newest === undefined || newest < pointId);
    });
    if (drill.status === 'failed' && paths.length > 0) {
      const passed = await passedWithin(drill.id);
      if (paths.some((path) => !passed.includes(path))) return drill;
    }
    if (drill.status !== 'running') for (const path of paths) later.set(path, pointId);
  }
  return drills[0];
}

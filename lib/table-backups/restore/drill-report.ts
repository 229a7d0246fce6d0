import 'server-only';
import type { Remedy, Text } from '@/lib/core/text';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import type { RestorePoint } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { activeStatuses } from '@/lib/runs/transitions';
import { UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';

/** One attempt to restore one database. Times are in ms. */
export interface DrillResult {
  database: string;
  startedAt: string;
  /** The parts that finished. */
  copied?: { files: number; bytes: number; ms: number };
  checkMs?: number;
  restoreMs?: number;
  /** Present if every partition of these tables had the rows of the manifest. */
  tables?: { name: string; partitions: number; rows: number; bytes: number }[];
  error?: { code: string; text: Text; seen?: string | undefined };
}

/** Stored in `RestoreDrill.report`. It repeats names, because it outlives the restore point, the policy and the run. */
export interface DrillReport {
  requestedBy: string;
  clusterName: string;
  nodeAlias: string;
  serverVersion: string;
  point: { id: string; takenAt: string; clusterName: string; policyName: string; manifestSha256: string };
  /** Only ever appended to, so a resumed drill still shows its failed attempts. */
  results: DrillResult[];
  /** Why a scheduled drill could not start. It then has no run. */
  startError?: { code: string; text: Text; remedy?: Remedy } | undefined;
}

export interface Drill {
  id: string;
  runId: string | null;
  /** `unfinished`: its run was cancelled or interrupted. */
  status: 'running' | 'passed' | 'failed' | 'unfinished';
  databases: string[];
  startedAt: string;
  /** Copying, checking and restoring, without failed attempts; absent unless it passed. */
  durationMs?: number | undefined;
  report: DrillReport;
}

const durationOf = ({ copied, checkMs = 0, restoreMs = 0 }: DrillResult): number =>
  (copied?.ms ?? 0) + checkMs + restoreMs;

/** Adds a result. The drill has failed after a failure, and has passed once every database has. */
export async function recordResult(id: string, result: DrillResult): Promise<void> {
  await db().$transaction(async (tx) => {
    const row = await tx.restoreDrill.findUniqueOrThrow({ where: { id } });
    const before = row.report as unknown as DrillReport;
    const results = [...before.results, result];
    const passed = (path: string) => results.some(({ database, error }) => database === path && !error);
    const status = result.error ? 'failed' : (row.databases as string[]).every(passed) ? 'passed' : 'running';
    const data = {
      status,
      report: json({ ...before, results }),
      endedAt: status === 'running' ? null : new Date(),
    };
    await tx.restoreDrill.update({ where: { id }, data });
  });
}

/** Returns the restore point that a drill tests by default. */
export function newestPoint(where: { clusterId: string; policyId?: string }): Promise<RestorePoint | null> {
  const orderBy = [{ takenAt: 'desc' as const }, { id: 'desc' as const }];
  return db().restorePoint.findFirst({
    where: { ...where, status: { in: UNDAMAGED }, takenAt: { lte: latestCredible() } },
    orderBy,
  });
}

/** Returns a cluster's drills, newest first. */
export async function listDrills(
  where: { clusterId: string; id?: string },
  page: { skip: number; take: number } = { skip: 0, take: 1 },
): Promise<Drill[]> {
  const rows = await db().restoreDrill.findMany({
    where,
    orderBy: [{ startedAt: 'desc' }, { id: 'asc' }],
    ...page,
  });
  const active = await db().run.findMany({
    where: { clusterId: where.clusterId, status: { in: activeStatuses } },
    select: { id: true },
    orderBy: { id: 'asc' },
  });
  return rows.map(({ id, runId, startedAt, ...row }) => {
    const report = row.report as unknown as DrillReport;
    const isActive = active.some((run) => run.id === runId);
    const ended = row.status === 'running' ? 'unfinished' : 'failed';
    const status = row.status === 'passed' ? 'passed' : isActive ? 'running' : ended;
    const passed = new Map(report.results.filter(({ error }) => !error).map((each) => [each.database, each]));
    const ms = [...passed.values()].reduce((sum, result) => sum + durationOf(result), 0);
    return {
      id,
      runId,
      status,
      report,
      databases: row.databases as string[],
      startedAt: startedAt.toISOString(),
      durationMs: status === 'passed' ? ms : undefined,
    };
  });
}

import 'server-only';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { dueClusters, nextBackup } from '@/lib/operations/metadata-backup/settings';
import {
  clearStartFailure,
  keepStartFailures,
  recordStartFailure,
  startFailureOf,
} from '@/lib/operations/metadata-backup/start-failures';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { startScheduled } from './start';
import { runTask, type Task } from './task';

const RETRY_MS = 60_000;

function metadataTask(clusterId: string): Task {
  const operation = backup('scheduled');
  const request = { clusterId, mode: 'running' as const, programs: false, note: '' };
  return {
    kind: operation.kind,
    clusterId,
    retryMs: RETRY_MS,
    start: () => startScheduled(operation, request, (tx) => clearStartFailure(tx, clusterId)),
    recordFailure: (error, retryAt) => recordStartFailure(clusterId, error, retryAt),
  };
}

async function waitsForRetry(clusterId: string, now: Date): Promise<boolean> {
  const leftMs = ((await startFailureOf(clusterId))?.retryAt ?? 0) - now.getTime();
  // More than one pause is left only if the clock was set back.
  return leftMs > 0 && leftMs <= RETRY_MS;
}

/** Starts the metadata backups that are due, and returns the ids of their runs. */
export async function takeDueBackups(now = new Date()): Promise<string[]> {
  const due = await dueClusters(now);
  await keepStartFailures(due);
  const runIds: string[] = [];
  for (const clusterId of due) {
    if (await waitsForRetry(clusterId, now)) continue;
    const runId = await runTask(metadataTask(clusterId), now);
    if (runId) runIds.push(runId);
  }
  return runIds;
}

export const hasMetadataSchedule = sharedValue('has-metadata-schedule', async (): Promise<boolean> => {
  const clusters = await db().cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  return (await Promise.all(clusters.map(({ id }) => nextBackup(id)))).some((at) => at !== undefined);
});

// Which checks may end in "cannot tell" without a question (ADR 087).
import 'server-only';
import { type CheckName, cannotTellOf, checkNames } from '@/lib/core/findings/cannot-tell';
import { cannotTellKey, type Waivers } from '@/lib/core/findings/cannot-tell-findings';
import { sameVersion } from '@/lib/core/lint/version';
import { db, type Tx } from '@/lib/platform/db/client';
import { acceptedFor } from './accepted';

/** Returns the version that a waiver is for: as the server last told it, or else as Deck installed it. */
export async function serverVersionOf(clusterId: string, tx: Tx = db()): Promise<string> {
  const cluster = await tx.cluster.findUnique({
    where: { id: clusterId },
    select: { package: { select: { version: true } }, compatibility: { select: { report: true } } },
  });
  const report = cluster?.compatibility?.report as { nodes?: { version: string }[] } | undefined;
  return report?.nodes?.[0]?.version || (cluster?.package?.version ?? '');
}

/** A rollback meets the old version before Deck has checked the server again. */
async function versionsFor(clusterId: string, runId: string | undefined): Promise<string[]> {
  const undone = runId ? await db().upgrade.findFirst({ where: { rollbackRunId: runId } }) : null;
  return [await serverVersionOf(clusterId), ...(undone ? [undone.fromVersion] : [])];
}

/** Returns the cluster's waivers for its server version, and the checks that an administrator let this run go without. */
export async function waiversOf({
  clusterId,
  runId,
}: {
  clusterId: string;
  runId?: string;
}): Promise<Waivers> {
  const rows = await db().checkWaiver.findMany({ where: { clusterId } });
  const versions = rows.length > 0 ? await versionsFor(clusterId, runId) : [];
  const accepted = runId ? await acceptedFor(runId) : [];
  const waived = (check: CheckName): boolean =>
    accepted.includes(cannotTellKey(check)) ||
    rows.some((row) => row.check === check && versions.some((version) => sameVersion(row.version, version)));
  return new Set(checkNames.filter(waived));
}

export async function waiversOfRun(runId: string): Promise<Waivers> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { clusterId: true } });
  return run ? waiversOf({ clusterId: run.clusterId, runId }) : new Set();
}

/** True if an error only means "cannot tell", for a check that this run may go without. */
export async function isWaived(run: { clusterId: string; runId?: string }, error: unknown): Promise<boolean> {
  const check = cannotTellOf(error)?.check;
  return check !== undefined && (await waiversOf(run)).has(check);
}

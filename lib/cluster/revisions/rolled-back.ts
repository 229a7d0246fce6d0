// A rollback puts back the config files from before its upgrade. Without a revision, they would show as drift.
import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { db } from '@/lib/platform/db/client';
import { requesterOf } from '@/lib/runs/store';
import { documentOf } from './documents';
import { diffOf } from './file-locations';
import { updateSpecFromFiles } from './record';
import { restoredTexts } from './revert';
import { newestApplied, nextNumber, revisionAt, storeRevision } from './store';
import { configView, forgetView } from './view';

/** Well within the minute that the rollback's last step may take. */
const READ_MS = 30_000;

/** Records the files that a run has put back as they were at `time`. It is safe to repeat. */
export async function recordRolledBack(clusterId: string, runId: string, time: Date): Promise<void> {
  const last = await newestApplied(clusterId);
  const earlier = last && (await revisionAt(clusterId, time));
  if (!last || !earlier || earlier.id === last.id) return;
  const [cluster, view] = await Promise.all([
    resolveCluster(clusterId),
    untilAborted(configView(clusterId, { fresh: true }), AbortSignal.timeout(READ_MS)),
  ]);
  const back = restoredTexts(earlier.documents, last.documents, view.documents);
  if (back.size === 0) return;
  const documents = last.documents.map(({ key, text }) => documentOf(key, back.get(key) ?? text));
  const changes = last.documents.flatMap(({ key, text }) => {
    const older = back.get(key);
    return older === undefined ? [] : diffOf(cluster, key, text, older);
  });
  await db().$transaction(async (tx) => {
    const actor = requesterOf(await tx.run.findUniqueOrThrow({ where: { id: runId }, omit: { plan: true } }));
    const number = await nextNumber(tx, clusterId);
    const made = { clusterId, number, runId, note: '', revertOf: earlier.number, appliedAt: new Date() };
    await storeRevision(tx, { ...made, kind: 'revert', documents, changes, restart: [] }, actor);
    await updateSpecFromFiles(tx, clusterId, documents);
  });
  forgetView(clusterId);
}

import 'server-only';
import { clusterFactsChanged } from '@/lib/cluster/records/changes';
import { db } from '@/lib/platform/db/client';
import { auditRunEffect } from '@/lib/runs/store';
import type { RecordLicenceArgs } from './args';

/** Makes a licence the cluster's current one and writes the audit row, in one transaction. Does nothing if it is already recorded. */
export async function recordReplaced(
  runId: string,
  { clusterId, licenceId }: RecordLicenceArgs,
): Promise<void> {
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUniqueOrThrow({
      where: { id: clusterId },
      select: { licenceId: true },
    });
    const licence = await tx.licence.findUniqueOrThrow({
      where: { id: licenceId },
      select: { client: true, expiration: true, sha256: true },
    });
    await tx.cluster.update({ where: { id: clusterId }, data: { licenceId } });
    await auditRunEffect(tx, runId, 'licence.replace', { ...licence, before: cluster.licenceId });
  });
  clusterFactsChanged(clusterId);
}

import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { runChecks } from './checks';
import { withEarlier } from './outcome';
import type { InspectedCheck } from './types';

const inTurn = () => singleton('inspection-turns', keyedMutex);

/** Returns undefined if the cluster has never been inspected. */
export async function storedInspection(clusterId: string): Promise<InspectedCheck[] | undefined> {
  const row = await db().inspection.findUnique({ where: { clusterId } });
  return row ? (row.report as unknown as InspectedCheck[]) : undefined;
}

/** Runs the read-only checks and stores the result. What cannot be read in time is stored as not checked. */
export function inspectCluster(clusterId: string): Promise<void> {
  return inTurn()(clusterId, async () => {
    const earlier = (await storedInspection(clusterId)) ?? [];
    const checkedAt = new Date().toISOString();
    const checks = (await runChecks(clusterId)).map(({ outcome, ...check }): InspectedCheck => {
      const before = earlier.find(({ id }) => id === check.id);
      return { ...check, checkedAt, ...withEarlier(outcome, before) };
    });
    const report = JSON.parse(JSON.stringify(checks));
    await db().$transaction(async (tx) => {
      if ((await tx.cluster.count({ where: { id: clusterId } })) === 0) return;
      await tx.inspection.upsert({ where: { clusterId }, create: { clusterId, report }, update: { report } });
    });
  });
}

import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { toAppError } from '@/lib/core/errors';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { CHECKS, type Check } from './checks';
import { gatherFacts, type InspectionFacts } from './gather-facts';
import { withEarlier } from './outcome';
import type { InspectedCheck, Outcome } from './types';

const inTurn = () => singleton('inspection-turns', keyedMutex);

/** Returns undefined if the cluster has never been inspected. */
export async function storedInspection(clusterId: string): Promise<InspectedCheck[] | undefined> {
  const row = await db().inspection.findUnique({ where: { clusterId } });
  return row ? (row.report as unknown as InspectedCheck[]) : undefined;
}

function outcomeOf(check: Check, facts: InspectionFacts): Outcome {
  try {
    return check.run(facts);
  } catch (error) {
    return { findings: [], gaps: [{ source: '', why: toAppError(error).text }] };
  }
}

/** Runs the read-only checks and stores the result. What cannot be read in time is stored as not checked. */
export function inspectCluster(clusterId: string): Promise<void> {
  return inTurn()(clusterId, async () => {
    const earlier = (await storedInspection(clusterId)) ?? [];
    const checkedAt = new Date().toISOString();
    const facts = await gatherFacts(clusterId);
    const wanted = CHECKS.filter(({ clusterOnly }) => !(clusterOnly && facts.standalone));
    const checks = wanted.map((check): InspectedCheck => {
      const { id, title, page } = check;
      const before = earlier.find((each) => each.id === id);
      return { id, title, page, checkedAt, ...withEarlier(outcomeOf(check, facts), before) };
    });
    const report = JSON.parse(JSON.stringify(checks));
    await db().$transaction(async (tx) => {
      if ((await tx.cluster.count({ where: { id: clusterId } })) === 0) return;
      await tx.inspection.upsert({ where: { clusterId }, create: { clusterId, report }, update: { report } });
    });
  });
}

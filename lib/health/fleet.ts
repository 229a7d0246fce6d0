// The rows of the Clusters page, of the API's list and of `deck clusters`. Contacts no host or node.
import 'server-only';
import type { Access } from '@/lib/core/access/access';
import { statusSummaries } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { expiresIn, sharedValue } from '@/lib/platform/db/shared-value';
import { type Kept, recentHealth } from './health';
import type { Attention, HealthSummary } from './types';

const WEEK_MS = 7 * 86_400_000;
const RECOUNT_MS = 10 * 60_000;
const BUDGET_MS = 300;

const weeksIncidents = sharedValue('weeks-incidents', async () => {
  expiresIn(RECOUNT_MS);
  const counts = await db().alertIncident.groupBy({
    by: ['clusterId'],
    where: { OR: [{ closedAt: null }, { closedAt: { gte: new Date(Date.now() - WEEK_MS) } }] },
    _count: true,
  });
  return new Map(counts.map(({ clusterId, _count }) => [clusterId, _count]));
});

/** The caller checks that its user may see these clusters. */
export async function fleetRows(
  ids: string[],
  budgetMs: number,
): Promise<(Kept & { attention: Attention })[]> {
  const incidents = await weeksIncidents();
  return (await recentHealth(ids, budgetMs)).map((kept) => ({
    ...kept,
    attention: { ...kept.attention, incidents: incidents.get(kept.summary.clusterId) ?? 0 },
  }));
}

/** Returns the verdicts of the clusters that a user sees, as far as a page can wait for them. */
export async function verdictsFor(access: Access, clusterId?: string): Promise<HealthSummary[]> {
  const ids = statusSummaries(access).flatMap(({ clusterId: id }) => ((clusterId ?? id) === id ? id : []));
  return (await fleetRows(ids, BUDGET_MS)).map(({ summary, attention, answers: { service } }) => ({
    ...summary,
    attention,
    answers: { service },
  }));
}

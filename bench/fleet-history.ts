import { metricNames } from '@/lib/core/perf-columns';
import { db } from '@/lib/platform/db/client';
import { insertSamples } from '@/lib/platform/db/insert-samples';

const AUDIT_ROWS = 1_000_000;
const numbers = (count: number): string =>
  `WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})`;

/** Stores a week of metrics as Deck keeps them: one day at 1-minute and six days at 10-minute resolution. */
export async function seedMetrics(clusterId: string, aliases: string[]): Promise<void> {
  const now = Math.floor(Date.now() / 600_000) * 600;
  const figures = Object.fromEntries(metricNames.map((name) => [name, Math.round(Math.random() * 1e4)]));
  for (const [resolutionS, at, count] of [
    [60, now, 1439],
    [600, now - 87_000, 862],
  ] as const) {
    await insertSamples(
      db(),
      aliases.map((alias) => ({ clusterId, alias, resolutionS, at, figures })),
    );
    await db().$executeRawUnsafe(`INSERT INTO "NodeSample" ("clusterId", "alias", "resolutionS", "at", "figures") ${numbers(count)}
      SELECT "clusterId", "alias", "resolutionS", "at" - n * ${resolutionS}, "figures" FROM "NodeSample" CROSS JOIN numbers
      WHERE "clusterId" = '${clusterId}' AND "resolutionS" = ${resolutionS} AND "at" = ${at}`);
  }
}

/** Stores a million audit entries, spread over the clusters. */
export async function seedAudit(): Promise<void> {
  const clusters = await db().cluster.findMany({ select: { id: true, name: true } });
  for (const { id, name } of clusters)
    await db().$executeRawUnsafe(`INSERT INTO "AuditEntry" ("at", "userName", "action", "objectType", "objectId", "objectName", "outcome")
      ${numbers(Math.ceil(AUDIT_ROWS / clusters.length))}
      SELECT "createdAt", 'user' || (n % 50), CASE n % 3 WHEN 0 THEN 'run.create' WHEN 1 THEN 'run.resume' ELSE 'cluster.script' END, 'cluster', "id", '${name}', 'ok'
      FROM "Cluster" CROSS JOIN numbers WHERE "id" = '${id}'`);
}

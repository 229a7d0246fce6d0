import { indexNextRange } from '@/lib/audit-search/search-index';
import { groupBy } from '@/lib/core/group-by';
import { blockStart, HOURS, MINUTES, TEN_MINUTES } from '@/lib/monitoring/status/history-blocks';
import { encodeBlock } from '@/lib/monitoring/status/history-codec';
import { databaseProvider, db } from '@/lib/platform/db/client';
import { insertSamples } from '@/lib/platform/db/insert-samples';
import { noisySamples } from '@/lib/testing/noisy-metrics';

const AUDIT_ROWS = Number(process.env.BENCH_AUDIT ?? 1_000_000);
const DAY_S = 86_400;

/** Stores one JSON row per sample, in the order in which Deck writes them. Times are epoch seconds. */
export async function seedRows(
  clusterId: string,
  aliases: string[],
  from: number,
  to: number,
  resolutionS: number,
): Promise<void> {
  const rows = noisySamples(from, to, resolutionS).flatMap((sample) =>
    aliases.map((alias) => ({ ...sample, clusterId, alias, resolutionS })),
  );
  await insertSamples(db(), rows);
}

/** Stores 90 days of metrics as Deck keeps them. The nodes get copies of the same blocks, which saves time but no space. */
export async function seedMetrics(
  clusterId: string,
  [alias = '', ...others]: string[],
  now = Date.now() / 1000,
): Promise<void> {
  let to = blockStart(MINUTES, now);
  for (const [tier, days] of [
    [MINUTES, 1],
    [TEN_MINUTES, 7],
    [HOURS, 90],
  ] as const) {
    const { resolutionS } = tier;
    const from = blockStart(tier, now - days * DAY_S);
    const blocks = groupBy(noisySamples(from, to, resolutionS), ({ at }) => blockStart(tier, at));
    const data = [...blocks].map(([at, own]) => ({
      clusterId,
      alias,
      resolutionS,
      at,
      lastAt: own.at(-1)?.at ?? at,
      content: encodeBlock(own, at),
    }));
    await db().metricBlock.createMany({ data });
    to = from;
  }
  await db().$executeRawUnsafe(`INSERT INTO "MetricBlock" ("clusterId", "alias", "resolutionS", "at", "lastAt", "content")
    WITH nodes(name) AS (VALUES ${others.map((name) => `('${name}')`)})
    SELECT "clusterId", name, "resolutionS", "at", "lastAt", "content" FROM "MetricBlock" CROSS JOIN nodes
    WHERE "clusterId" = '${clusterId}' ORDER BY "at"`);
}

/** Every tenth entry has a name of its own, and every ninth a script of its own. The others are about runs on 19 nodes. */
const AUDIT_DETAILS = `CASE WHEN n % 10 = 0 THEN '{"credential":"default"}'
  WHEN n % 9 = 0 THEN '{"node":"datanode' || (n % 19) || '","script":"select count(*) from trades where id > ' || (n % 99991) || '"}'
  ELSE '{"runId":"r' || n || '","title":{"en":"Restart datanode' || (n % 19) || '","zh":"重启 datanode' || (n % 19) || '"}}' END`;

/** Stores a million audit entries. The clusters take turns. */
export async function seedAudit(): Promise<void> {
  const clusters = await db().cluster.count();
  const batch = Math.min(AUDIT_ROWS, 50_000);
  const details = `CAST(${AUDIT_DETAILS} AS ${databaseProvider() === 'sqlite' ? 'TEXT' : 'JSON'})`;
  for (let done = 0; done < AUDIT_ROWS; done += batch)
    await db().$executeRawUnsafe(`INSERT INTO "AuditEntry" ("at", "userName", "action", "objectType", "objectId", "objectName", "outcome", "details")
      WITH RECURSIVE rounds(base) AS (SELECT ${done - (done % clusters)} UNION ALL SELECT base + ${clusters} FROM rounds WHERE base < ${done + batch}),
        clusters AS (SELECT "id", "name", "createdAt", row_number() OVER (ORDER BY "id") - 1 AS turn FROM "Cluster"),
        numbered AS (SELECT base + turn AS n, clusters.* FROM rounds CROSS JOIN clusters)
      SELECT "createdAt", 'user' || (n % 50),
        CASE WHEN n % 10 = 0 THEN 'host.create' WHEN n % 9 = 0 THEN 'cluster.script' WHEN n % 3 = 0 THEN 'run.create' ELSE 'run.succeeded' END,
        CASE n % 10 WHEN 0 THEN 'host' ELSE 'cluster' END, "id",
        CASE n % 10 WHEN 0 THEN 'host-' || n || '.example' ELSE "name" END, 'ok', ${details}
      FROM numbered WHERE n > ${done} AND n <= ${done + batch} ORDER BY n`);
}

export async function indexAudit(): Promise<void> {
  while (await indexNextRange());
}

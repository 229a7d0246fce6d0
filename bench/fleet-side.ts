// One Deck of the benchmark `fleet`. It imports only what older checkouts have too.
// usage: fork in the checkout, with the first cluster's number and the count. It reports when its data is stored,
// starts Deck at the next message, and removes it when the parent disconnects.
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { benchData, benchDeck } from '@/bench/status-deck';
import { arrange } from '@/e2e/support/arrange';
import { db } from '@/lib/platform/db/client';
import { sealStored } from '@/lib/platform/db/seal-stored';
import { storeCluster } from '@/lib/testing/rows';
import { databaseEnv } from '@/lib/testing/test-database';
import { counterEnv } from './counter/log';
import { indexAudit, seedAudit, seedMetrics } from './fleet-history';
import { DETAIL_LINES } from './measure';
import { simulatedSpec } from './status-simulation';

export interface Served {
  url: string;
  cookie: string;
  pid: number;
  clusterIds: string[];
  /** The counter's log. */
  log: string;
}

/** 90 days of metrics take about 35 MB per cluster. */
const WITH_HISTORY = Number(process.env.BENCH_HISTORY ?? 10);

async function seed(first: number, count: number): Promise<string[]> {
  // Deck does this once, at its first start, when the database is still small.
  await sealStored();
  const ids: string[] = [];
  for (let at = 0; at < count; at++) {
    const spec = simulatedSpec(10, first + at);
    const { clusterId } = await storeCluster(spec, { name: `cluster-${at + 1}`, deployedAt: new Date() });
    const aliases = spec.nodes.map(({ alias }) => alias);
    if (at < WITH_HISTORY) await seedMetrics(clusterId, aliases);
    ids.push(clusterId);
  }
  await seedAudit();
  await indexAudit();
  return ids;
}

const [first = 0, count = 0] = process.argv.slice(2).map(Number);
const disconnected = once(process, 'disconnect');
// Ctrl-C reaches the parent too, which then disconnects.
process.on('SIGINT', () => {});
const dataDir = benchData();
process.on('exit', () => rmSync(dataDir, { recursive: true, force: true }));
await arrange(dataDir);
Object.assign(process.env, await databaseEnv(dataDir));
delete process.env.DECK_TEST_DATABASE;
const clusterIds = await seed(first, count);
process.send?.('stored');
await Promise.race([once(process, 'message'), disconnected]);
if (process.connected) {
  const log = path.join(dataDir, 'counter.log');
  Object.assign(process.env, counterEnv(log, { details: DETAIL_LINES > 0 }));
  const { url, cookie, pid, remove } = await benchDeck(dataDir);
  await db().$disconnect();
  if (process.connected) process.send?.({ url, cookie, pid, clusterIds, log } satisfies Served);
  await disconnected;
  await remove();
}
process.exit(0);

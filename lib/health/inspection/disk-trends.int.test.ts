// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { insertSamples } from '@/lib/platform/db/insert-samples';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { diskTrends } from './disk-trends';

withDatabase();

const aliases = Array.from({ length: 10 }, (_, node) => `dn${node}`);

/** Node n loses n bytes an hour. */
async function dailyLosses(days: number): Promise<(number | undefined)[]> {
  const clusterId = await newCluster();
  const hour = Math.floor(Date.now() / 3_600_000);
  const rows = aliases.flatMap((alias, node) =>
    Array.from({ length: days * 24 }, (_, age) => ({
      clusterId,
      alias,
      resolutionS: 600,
      at: (hour - age) * 3600,
      figures: { diskFreeSpace: 1000 + node * age },
    })),
  );
  await insertSamples(db(), rows);
  const trends = await diskTrends(clusterId, aliases, new AbortController().signal);
  return aliases.map((alias) => trends.get(alias)?.perDay);
}

test('each node gets its own trend, from five days of metrics', async () => {
  expect(await dailyLosses(5)).toEqual(aliases.map((_, node) => 24 * node));
  expect(await dailyLosses(3)).toEqual(aliases.map(() => undefined));
});

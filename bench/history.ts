import { strictEqual } from 'node:assert';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { auditPage } from '@/lib/audit-search/entries';
import { history } from '@/lib/monitoring/status/history';
import { thinHistory } from '@/lib/monitoring/status/history-retention';
import { databaseProvider, db } from '@/lib/platform/db/client';
import { freshDatabase, newCluster } from '@/lib/testing/runs/database';
import { indexAudit, seedAudit, seedMetrics, seedRows } from './fleet-history';
import { median, seconds, verdict } from './measure';

const NODES = 16;
const ROUNDS = 9;
const DAY_S = 86_400;
/** An hour's rows are packed at most this long after it ends. */
const UNPACKED_S = 780;

const print = (name: string, value: number, unit: string): void =>
  console.log(`  ${name.padEnd(34)} ${value.toFixed(1).padStart(8)} ${unit}`);

/** Returns the megabytes per 100 nodes that some work adds, with indexes and the unused parts of pages. */
async function growth(work: () => Promise<void>): Promise<number> {
  const used = async (): Promise<number> => {
    const [row] = await db().$queryRawUnsafe<{ bytes: bigint }[]>(
      databaseProvider() === 'sqlite'
        ? 'SELECT (page_count - freelist_count) * page_size AS bytes FROM pragma_page_count, pragma_freelist_count, pragma_page_size'
        : 'SELECT pg_database_size(current_database()) AS bytes',
    );
    return Number(row?.bytes);
  };
  const before = await used();
  await work();
  return ((await used()) - before) / NODES / 1e4;
}

async function measureMetrics(): Promise<void> {
  const aliases = Array.from({ length: NODES }, (_, at) => `datanode${at}`);
  const hour = Math.floor(Date.now() / 3_600_000) * 3600;
  const oldId = await newCluster();
  const newId = await newCluster();
  const rows = await growth(async () => {
    await seedRows(oldId, aliases, hour - 7 * DAY_S, hour - DAY_S, 600);
    await seedRows(oldId, aliases, hour - DAY_S, hour, 60);
  });
  const blocks = await growth(async () => {
    await seedMetrics(newId, aliases, hour - 3600);
    await seedRows(newId, aliases, hour - 3600, hour + UNPACKED_S, 60);
  });
  print('7 days as rows', rows, 'MB per 100 nodes');
  print('90 days as blocks', blocks, 'MB per 100 nodes');
  console.log(verdict('blocks / rows', blocks / rows, { atMost: 0.25 }));

  const chart = (clusterId: string, days: number) => () =>
    history({
      clusterId,
      alias: 'datanode1',
      metrics: ['cpuUsage'],
      from: (hour - days * DAY_S) * 1000,
      to: hour * 1000,
    });
  await compare('chart of 90 days, against 7', chart(oldId, 7), chart(newId, 90));

  await db().cluster.delete({ where: { id: newId } });
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  print('conversion', ((await seconds(() => thinHistory(hour))) * 100) / NODES, 's per 100 nodes');
  print('longest event-loop delay', delay.max / 1e6, 'ms');
  delay.disable();
}

async function compare(
  name: string,
  old: () => Promise<unknown>,
  current: () => Promise<unknown>,
): Promise<void> {
  const before: number[] = [];
  const after: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    before.push(1000 * (await seconds(old)));
    after.push(1000 * (await seconds(current)));
  }
  print(
    name,
    median(before) / median(after),
    `times as fast (${median(before).toFixed(0)} → ${median(after).toFixed(0)} ms)`,
  );
}

async function measureAudit(): Promise<void> {
  for (let count = await db().cluster.count(); count < 100; count++) await newCluster();
  await seedAudit();
  print('audit index', await seconds(indexAudit), 's');
  const searches: [name: string, text: string, hits: number][] = [
    ['no hit', 'nobody', 0],
    ['one hit', 'host-500010.', 1],
    ['ten scattered hits', '12340.', 10],
    ['a frequent word', 'user7', 100],
    ['a phrase', 'Restart datanode7', 100],
    ['common words without a hit', 'Restart trades', 0],
  ];
  for (const [name, text, hits] of searches) {
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round++)
      times.push(await seconds(async () => strictEqual((await auditPage({ text })).rows.length, hits)));
    print(`search, ${name}`, 1000 * median(times), 'ms');
  }
}

/** Compares blocks of metrics with one JSON row per sample, and times the audit search. */
export async function benchHistory(): Promise<void> {
  const remove = await freshDatabase();
  try {
    console.log(`\nMetrics of ${NODES} nodes and a million audit entries on ${databaseProvider()}`);
    await measureMetrics();
    await measureAudit();
  } finally {
    await remove();
  }
}

// One side of the restart benchmark. `@/` is the checkout in the working directory, which may be the baseline.

import { seconds } from '@/bench/measure';
import { benchData } from '@/bench/status-deck';
import { deployed } from '@/bench/status-deploy';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { until } from '@/e2e/support/poll';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { stopEngine } from '@/lib/runs/shutdown';
import { beginAccepting } from '@/lib/testing/case';
import { createTables } from './sample-tables';

export interface Times {
  reviews: number[];
  restarts: number[];
}

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3);
const REVIEWS_PER_ROUND = 5;
const RESTART_MS = 600_000;
const rolling = operate('rolling-restart');

/** Returns the run's duration in seconds. */
async function restart(clusterId: string): Promise<number> {
  const id = await beginAccepting(rolling, { clusterId }, { userName: 'bench' });
  const ended = async () =>
    (await db().run.findFirst({ where: { id, endedAt: { not: null } }, omit: { plan: true } })) ?? undefined;
  const { status, error, startedAt, endedAt } = await until('the run is over', ended, RESTART_MS);
  if (status !== 'succeeded') throw new Error(`restarting: ${status} ${JSON.stringify(error)}`);
  return (Number(endedAt) - Number(startedAt)) / 1000;
}

const { clusterId = '' } = await arrange(benchData(), readyDraft);
const { host, port } = (await deployed(clusterId)).nodes.find(({ role }) => role === 'datanode')!;
await createTables(`${host}:${port}`, (await consoleAccount(clusterId, [{ address: host }])).password);
await startEngine();
const times: Times = { reviews: [], restarts: [] };
for (let round = 0; round < ROUNDS; round++) {
  for (let n = 0; n < REVIEWS_PER_ROUND; n++)
    times.reviews.push(await seconds(() => review(rolling, { clusterId })));
  times.restarts.push(await restart(clusterId));
}
await stopEngine();
console.log(JSON.stringify(times));
process.exit(0);

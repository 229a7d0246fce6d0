import { randomUUID } from 'node:crypto';
import { chromium } from '@playwright/test';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import { db } from '@/lib/platform/db/client';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { storeCluster } from '@/lib/testing/rows';
import { int, intVector, longVector, stringVector, table } from '../e2e/simulator/script/values';
import { okAnswer } from '../e2e/simulator/wire';
import { arrange } from '../e2e/support/arrange';
import { findChromium } from '../scripts/chromium.mjs';
import { line, median, seconds, verdict } from './measure';
import { benchData, benchDeck } from './status-deck';
import { startSimulation } from './status-simulation';

const CHUNKS = 100_000;
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5);
const TARGET = { atMost: 2 };

const spec = defaultHaSpec(
  [1, 2, 3, 4, 5].map((n) => ({ name: `h${n}`, address: `127.1.1.${n}` })),
  { basePort: 18_900, computeNodesPerHost: 0 },
);
const dataNodes = nodesOf(spec, 'datanode');

/** Two tables in each partition, with sizes from 10 kB to 100 MB, on the first three nodes. */
const chunks = Array.from({ length: CHUNKS }, (_, at) => {
  const partition = at >> 1;
  return {
    id: randomUUID(),
    path: `/ticks/${20_000_000 + Math.floor(partition / 25)}/Key${partition % 25}/${at % 2}`,
    table: at % 2 ? 'trades' : 'quotes',
    bytes: Math.round(1e4 * 1e4 ** (((partition * 7919) % 1000) / 1000)),
    holders: [partition % 3, (partition + 1) % 3].map((node) => `datanode${node + 1}`),
  };
});
type Chunk = (typeof chunks)[number];

const texts = (some: Chunk[], of: (chunk: Chunk) => string) => stringVector(some.map(of));
const same = (some: Chunk[], value: number) => intVector(some.map(() => value));

function leaderList(corrupted: boolean) {
  const replicas = ({ holders }: Chunk) =>
    holders
      .map((alias, at) => `${alias}:1:${Number(corrupted && at === 0)}:false:1735000000000:109993503`)
      .join();
  return table({
    id: texts(chunks, ({ id }) => id),
    file: texts(chunks, ({ path }) => path),
    version: same(chunks, 1),
    state: texts(chunks, () => 'COMPLETE'),
    replicas: texts(chunks, replicas),
    permission: texts(chunks, () => 'READ_WRITE'),
    lastUpdated: { ...longVector(chunks.map((_, at) => 1.7e12 + at * 60_000)), type: 12 },
  });
}

/** Returns a node's canned responses, each with the script fragment that requests it. */
function answersOf(alias: string, corrupted: boolean): [string, Buffer][] {
  const own = chunks.filter(({ holders }) => holders.includes(alias));
  const id = texts(own, (chunk) => chunk.id);
  const sum = own.reduce((total, { bytes }) => total + bytes, 0);
  const answers = {
    ownState: table({ id: stringVector(['']), n: intVector([CHUNKS]) }),
    'select top': table({ id: stringVector([]) }),
    'exec count': int(CHUNKS),
    getRecoveryTaskStatus: table({ n: intVector([0]) }),
    'sum(diskUsage)': table({ bytes: longVector([sum]), n: intVector([own.length]) }),
    getChunksMeta: table({
      id,
      version: same(own, 1),
      state: same(own, 0),
      path: texts(own, ({ path }) => `/data/CHUNKS${path}`),
    }),
    getTabletsMeta: table({
      id,
      tableName: texts(own, (chunk) => chunk.table),
      rowNum: same(own, 1000),
      diskUsage: longVector(own.map(({ bytes }) => bytes)),
    }),
    ...(alias === 'controller1' && { getClusterChunksStatus: leaderList(corrupted) }),
    login: int(0),
  };
  return Object.entries(answers).map(([asked, value]) => [asked, okAnswer('1', value)]);
}

/** Fetches the tables that a review needs, and does nothing with them. */
async function fetchOnly(): Promise<void> {
  const asked = [...nodesOf(spec, 'controller').slice(0, 1), ...dataNodes];
  await Promise.all(
    asked.map(async ({ host, port, role }) => {
      const session = await openSession({ host, port });
      await session.run(role === 'controller' ? 'getClusterChunksStatus()' : 'getTabletsMeta()', {
        page: { limit: CHUNKS },
      });
      session.close();
    }),
  );
}

async function rounds(
  name: string,
  work: () => Promise<unknown>,
  before?: () => Promise<unknown>,
): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await before?.();
    times.push(await seconds(work));
  }
  console.log(line(name, times));
  return median(times);
}

/** Times the Replicas page and the review of a rebalance in a browser, for a cluster of 100,000 chunks. */
export async function benchReplicas(): Promise<void> {
  const dataDir = benchData();
  await arrange(dataDir);
  const { clusterId } = await storeCluster(spec, { name: 'large', deployedAt: new Date() });
  await db().cluster.update({
    where: { id: clusterId },
    data: typedPassword(clusterId, '123456', spec.hosts.map(({ address }) => address).join(', ')),
  });
  const prepare = (corrupted: boolean) =>
    new Map(spec.nodes.map(({ alias }) => [alias, answersOf(alias, corrupted)]));
  let answers = prepare(false);
  const { end } = await startSimulation(spec, {
    isHealthy: true,
    more: ({ alias }, request) => answers.get(alias)?.find(([asked]) => request.includes(asked))?.[1],
  });
  const browser = await chromium.launch({
    executablePath: findChromium(),
    args: ['--no-sandbox', '--disable-gpu'],
  });
  const deck = await benchDeck(dataDir);
  try {
    const page = await browser.newPage({ baseURL: deck.url });
    const [name = '', value = ''] = deck.cookie.split(/=(.*)/s);
    await page.context().addCookies([{ name, value, url: deck.url }]);
    const check = async () => {
      const answer = await page.request.post('/api/checkReplicas', {
        data: { clusterId },
        headers: { origin: deck.url },
        timeout: 120_000,
      });
      const { failure, offline } = await answer.json();
      if (!answer.ok() || failure || offline.length > 0) throw new Error(await answer.text());
    };
    const open = (text: string) => async () => {
      await page.goto(`/clusters/${clusterId}/data/replicas`);
      await page.getByText(text).first().waitFor();
    };
    const review = async () => {
      await page.getByRole('button', { name: 'Rebalance…' }).click();
      await page.getByText(/^Deck will move \d+ replicas/).waitFor();
    };
    console.log(`\n${CHUNKS} chunks in two replicas, three full data nodes and two empty ones`);
    await rounds('full check', check);
    const healthy = await rounds('page, healthy', open('Chunks checked: 100'));
    const baseline = await rounds('fetching the tables (baseline)', fetchOnly);
    const planning = await rounds('rebalance review', review, open('Chunks checked: 100'));
    console.log(`  ${await page.getByText(/^Deck will move/).textContent()}`);
    answers = prepare(true);
    await check();
    const damaged = await rounds('page, every chunk damaged', open('chunks with this problem are listed'));
    console.log(`  the review takes ${(planning / baseline).toFixed(1)} times the baseline`);
    console.log(verdict('rebalance review, s', planning, TARGET));
    console.log(verdict('page, s', Math.max(healthy, damaged), TARGET));
  } finally {
    await browser.close();
    end();
    await db().$disconnect();
    await deck.remove();
  }
}

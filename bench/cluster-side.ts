// One side of the benchmark `cluster`. It imports only what older checkouts have too.
// usage: with the checkout as the working directory, and the pages as arguments
import { benchData, benchDeck } from '@/bench/status-deck';
import { deployed } from '@/bench/status-deploy';
import { rssMegabytes } from '@/bench/status-scale';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { withPage } from './browser';
import { seconds } from './measure';

export interface Walk {
  startMb: number;
  endMb: number;
  firstMs: number[];
}

/** Time for a page's own requests. */
const STAY_MS = 250;

async function visit(url: string, cookie: string): Promise<void> {
  const answer = await fetch(url, { headers: { cookie } });
  await answer.arrayBuffer();
  if (answer.status >= 500 || new URL(answer.url).pathname === '/sign-in')
    throw new Error(`${url} answered ${answer.status} from ${answer.url}.`);
}

const dataDir = benchData();
const { clusterId = '' } = await arrange(dataDir, readyDraft);
await deployed(clusterId);
const deck = await benchDeck(dataDir);
const urls = process.argv.slice(2).map((page) => deck.url + page.replace('[clusterId]', clusterId));
const walks: Walk[] = [];
try {
  for (let round = 0; round < Number(process.env.BENCH_ROUNDS ?? 3); round++) {
    if (round > 0) await deck.restart();
    const startMb = rssMegabytes(deck.pid);
    const firstMs: number[] = [];
    for (const url of urls) firstMs.push(1000 * (await seconds(() => visit(url, deck.cookie))));
    await withPage(deck, async (page) => {
      for (const url of urls) {
        await page.goto(url);
        await page.waitForTimeout(STAY_MS);
      }
    });
    walks.push({ startMb, endMb: rssMegabytes(deck.pid), firstMs });
  }
} finally {
  await deck.remove();
}
process.stdout.write(`${JSON.stringify(walks)}\n`, () => process.exit(0));

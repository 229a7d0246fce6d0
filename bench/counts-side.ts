// One side of the benchmark `counts`. It imports only what older checkouts have too.
// usage: with the checkout as the working directory, the counter's variables, and the parts as arguments
import { appendFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';
import { benchData, benchDeck } from '@/bench/status-deck';
import { deployed } from '@/bench/status-deploy';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { until } from '@/e2e/support/poll';
import { withPage } from './browser';
import type { Period } from './counter/log';
import { SETTLE_SECONDS } from './measure';

const CLUSTER_PAGES = ['', '/health', '/config', '/data', '/backups', '/logs', '/upgrade', '/runs'];
const PAGES = [
  ...['/clusters', '/hosts', '/alerts', '/runs', '/audit'],
  ...CLUSTER_PAGES.map((page) => `/clusters/ID${page}`),
];
/** Time for a page to start its own requests. */
const STAY_MS = 2000;

async function record(group: string, name: string, work: () => Promise<unknown>): Promise<void> {
  const from = Date.now();
  await work();
  const period: Period = { group, name, from, to: Date.now() };
  appendFileSync(`${process.env.COUNT_LOG}.steps`, `${JSON.stringify(period)}\n`);
}

async function visit(page: Page, url: string): Promise<void> {
  const pending = new Set<Request>();
  const begin = (request: Request) => new URL(request.url()).pathname === '/api/live' || pending.add(request);
  const end = (request: Request) => pending.delete(request);
  page.on('request', begin).on('requestfinished', end).on('requestfailed', end);
  const answer = await page.goto(url, { timeout: 120_000 });
  if (!answer?.ok() || !page.url().startsWith(url))
    throw new Error(`${url} answered ${answer?.status()} from ${page.url()}.`);
  await wait(STAY_MS);
  await until(`the requests of ${url} have ended`, () => pending.size === 0);
  page.off('request', begin).off('requestfinished', end).off('requestfailed', end);
  await page.goto('about:blank');
}

const parts = process.argv.slice(2);
const dataDir = benchData();
const { clusterId = '' } = await arrange(dataDir, readyDraft);
await deployed(clusterId);
const deck = await benchDeck(dataDir);
try {
  await wait(SETTLE_SECONDS * 1000);
  if (parts.includes('idle')) await record('idle', 'one minute', () => wait(60_000));
  if (parts.includes('pages'))
    await withPage(deck, async (page) => {
      for (const group of ['first visit', 'second visit'])
        for (const name of PAGES)
          await record(group, name, () => visit(page, deck.url + name.replace('ID', clusterId)));
    });
} finally {
  await deck.remove();
}
process.exit(0);

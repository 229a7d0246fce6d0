import { writeFileSync } from 'node:fs';
import { test as base, expect, type Page } from '@playwright/test';
import { newDataDir } from '@/lib/testing/empty-database';
import type { Arranged, Scenario } from './arrange.ts';
import { cleanHosts } from './hosts.ts';
import { type Deck, startDeck } from './server.ts';
import { arrangedDataDir } from './template.ts';

export { expect };

interface Options {
  /** What is in Deck before the test begins; `false`: nothing, the first visit is to come. */
  scenario: Scenario | false;
  /** More settings for the server's environment. */
  deckEnv: Record<string, string>;
  /** The browser tests of a file that have the same scenario follow each other on one server and one cluster; each also runs alone. */
  shared: boolean;
}

interface Prepared {
  dir: string;
  arranged: Arranged;
}

interface Guard {
  seen: string[];
  allowed: RegExp[];
}

interface Fixtures {
  stage: Stage;
  arranged: Arranged;
  deck: Deck;
  guard: Guard;
  /** Names console messages that belong to the test; everything else of level error fails it, and so does an exception in a page. */
  allowConsole: (pattern: RegExp) => void;
  /** Watches another page than `page` for errors. */
  watch: (page: Page) => void;
}

/** What a browser says while Deck does not answer: which error it is depends on where its socket stood at that moment. */
export const deckGone = /net::ERR_[A-Z_]+|Failed to fetch|TypeError: network error/;

async function prepare(scenario: Scenario | false): Promise<Prepared> {
  if (scenario) return arrangedDataDir(scenario);
  return { dir: newDataDir(), arranged: { administratorId: '', hostIds: {} } };
}

/** The server and data that a test uses. */
interface Stage extends Prepared {
  deck: Deck;
  /** Which browser tests may take it over. */
  name: string;
}

export const test = base.extend<Options & Fixtures, { left: { stage?: Stage } }>({
  scenario: [{}, { option: true }],
  deckEnv: [{}, { option: true }],
  shared: [false, { option: true }],

  left: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of the fixtures from the pattern
    async ({}, use) => {
      const left: { stage?: Stage } = {};
      await use(left);
      await left.stage?.deck.remove();
    },
    { scope: 'worker' },
  ],

  stage: async ({ scenario, deckEnv, shared, left }, use, info) => {
    const name = JSON.stringify([shared ? info.file : info.testId, scenario, deckEnv]);
    if (left.stage?.name !== name) {
      await left.stage?.deck.remove();
      await cleanHosts();
      const prepared = await prepare(scenario);
      left.stage = { ...prepared, name, deck: await startDeck({ dataDir: prepared.dir, env: deckEnv }) };
    }
    const { deck } = left.stage;
    await use(left.stage);
    if (info.status !== info.expectedStatus) writeFileSync(info.outputPath('server.log'), deck.log());
  },
  arranged: async ({ stage }, use) => use(stage.arranged),
  deck: async ({ stage }, use) => use(stage.deck),
  baseURL: async ({ deck }, use) => use(deck.url),

  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of the fixtures from the pattern
  guard: async ({}, use) => {
    // The browser fetches icons when it likes, also while a server restarts; and a page that signs out may ask once more for the stream that ended with its session.
    const guard: Guard = { seen: [], allowed: [/\/(favicon\.ico|icon\.svg)/, /\b401\b.*\/api\/live/] };
    await use(guard);
    const unexpected = guard.seen.filter((text) => !guard.allowed.some((pattern) => pattern.test(text)));
    expect(unexpected, 'errors on the console of the page').toEqual([]);
  },
  allowConsole: async ({ guard }, use) => use((pattern) => void guard.allowed.push(pattern)),
  watch: async ({ guard }, use) =>
    use((page) => {
      page.on('console', (message) => {
        if (message.type() === 'error') guard.seen.push(`${message.text()} (${message.location().url})`);
      });
      page.on('pageerror', (error) =>
        guard.seen.push(`exception: ${error.stack || `${error.name}: ${error.message}`}`),
      );
    }),
  page: async ({ page, watch }, use) => {
    watch(page);
    const { request } = page;
    const get = request.get.bind(request);
    // A server closes a connection that was idle for a while, perhaps at the very moment of the next question.
    request.get = (url, options) => get(url, { maxRetries: 3, ...options });
    await use(page);
  },
});

import { writeFileSync } from 'node:fs';
import { test as base, expect, type Page } from '@playwright/test';
import { newDataDir } from '@/lib/testing/empty-database';
import { usesPostgresql } from '@/lib/testing/test-database';
import type { Arranged, Scenario } from './arrange.ts';
import { cleanHosts } from './hosts.ts';
import { type Deck, startDeck } from './server.ts';
import { arrangedDataDir } from './template.ts';

export { expect };

interface Options {
  /** Deck's state before the test starts. `false` means empty, before the first visit. */
  scenario: Scenario | false;
  /** Extra environment variables for the server. */
  deckEnv: Record<string, string>;
  /** Tests in a file with the same scenario run in sequence on one server and cluster. Each can also run alone. */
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
  /** Allows expected console messages. Any other console error fails the test, as does an exception in a page. */
  allowConsole: (pattern: RegExp) => void;
  /** Watches a page other than `page` for errors. */
  watch: (page: Page) => void;
}

/** The errors that a browser logs while Deck is down. Which one depends on the state of its socket at the time. */
export const deckGone = new RegExp(
  // With PostgreSQL, Deck responds with 503 until it holds the lease and has started.
  `net::ERR_[A-Z_]+|Failed to fetch|TypeError: network error${usesPostgresql() ? '|status of 503' : ''}`,
);

async function prepare(scenario: Scenario | false): Promise<Prepared> {
  if (scenario) return arrangedDataDir(scenario);
  return { dir: newDataDir(), arranged: { administratorId: '', hostIds: {} } };
}

/** The server and data that a test uses. */
interface Stage extends Prepared {
  deck: Deck;
  /** Determines which browser tests can reuse it. */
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
    // The browser can fetch icons at any time, even during a server restart. A page that signs out may also retry
    // the stream that closed with its session.
    const guard: Guard = { seen: [], allowed: [/\/(favicon\.ico|icon\.svg)/, /\b401\b.*\/api\/live/] };
    await use(guard);
    const unexpected = guard.seen.filter((text) => !guard.allowed.some((pattern) => pattern.test(text)));
    expect(unexpected, 'errors on the console of the page').toEqual([]);
  },
  allowConsole: async ({ guard }, use) => use((pattern) => void guard.allowed.push(pattern)),
  watch: async ({ guard }, use) =>
    use((page) => {
      // The browser logs each refused change, which the page itself shows. A failed read or a 5xx still counts.
      page.on('response', (response) => {
        const { pathname } = new URL(response.url());
        if (response.request().method() === 'POST' && /^\/api\/\w+$/.test(pathname) && !response.ok())
          guard.allowed.push(new RegExp(`status of 4\\d\\d.*${pathname}\\b`));
      });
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
    // The server closes idle connections, possibly just as the next request is sent.
    request.get = (url, options) => get(url, { maxRetries: 3, ...options });
    await use(page);
  },
});

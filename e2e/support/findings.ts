import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type Axe from 'axe-core';

type Channels = Record<'r' | 'g' | 'b' | 'alpha', number>;
type Colour = Channels & { parseString(this: Colour, text: string): Colour };

declare const axe: typeof Axe & {
  /** `getRules` leaves out the impact. */
  _audit: { rules: Axe.Rule[] };
  commons: { color: { Color: { prototype: Colour } } };
};
const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

interface Scope {
  /** Selectors of elements that were already checked on another page. */
  exclude?: string[];
  /** Only these rules. */
  rules?: string[];
  /** Minor and moderate findings too. */
  all?: boolean;
}

/** Runs in the page. axe parses the same few colours again for every layer behind every text. */
function parseColoursOnce(): void {
  const { prototype } = axe.commons.color.Color;
  const { parseString } = prototype;
  const known = new Map<string, Channels>();
  prototype.parseString = function (text) {
    if (known.has(text)) return Object.assign(this, known.get(text));
    const { r, g, b, alpha } = parseString.call(this, text);
    known.set(text, { r, g, b, alpha });
    return this;
  };
}

/** Serious and critical findings of axe. */
export async function findings(page: Page, scope: Scope = {}): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) {
    await page.evaluate(`${source};0`);
    await page.evaluate(parseColoursOnce);
  }
  // Next removes the title while it refreshes a page.
  await page.waitForFunction(() => document.title !== '');
  return page.evaluate(async ({ exclude = [], rules, all }) => {
    const options: Axe.RunOptions = { resultTypes: ['violations'], preload: false, selectors: false };
    // All findings of a rule have its impact, so those of these rules would only be filtered out.
    const slight = axe._audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
    if (!all) options.rules = Object.fromEntries(slight.map(({ id }) => [id, { enabled: false }]));
    const { violations } = await axe.run({ exclude }, rules ? { ...options, runOnly: rules } : options);
    return violations
      .filter(({ impact }) => all || impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
  }, scope);
}

/** Returns the page's findings in its current theme, plus colour findings in the other theme, which stays selected. */
export async function findingsInBothThemes(page: Page, scope: Scope = {}): Promise<string[]> {
  const found = await findings(page, scope);
  await switchTheme(page);
  return [...found, ...(await findings(page, { ...scope, rules: ['color-contrast', 'link-in-text-block'] }))];
}

/** Changes the theme of the open page as its switch does. */
function switchTheme(page: Page): Promise<void> {
  return page.evaluate(() => {
    const html = document.documentElement;
    html.dataset.theme = html.dataset.theme === 'dark' ? 'light' : 'dark';
  });
}

/** Whether the page is wider than the window. */
export const scrollsSideways = (page: Page): Promise<boolean> =>
  page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth);

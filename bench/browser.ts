import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import { findChromium } from '../scripts/chromium.mjs';

// Playwright refuses a second copy of itself, so this must be the checkout's own.
const { chromium }: typeof import('@playwright/test') = createRequire(`${process.cwd()}/`)(
  '@playwright/test',
);

/** Does some work with a page in Chromium that is signed in to Deck. */
export async function withPage(
  { url, cookie }: { url: string; cookie: string },
  work: (page: Page) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] });
  try {
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    const [name = '', value = ''] = cookie.split(/=(.*)/s);
    await page.context().addCookies([{ name, value, url }]);
    await work(page);
  } finally {
    await browser.close();
  }
}

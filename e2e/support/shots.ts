import path from 'node:path';
import type { Page } from '@playwright/test';

/** If TOUR_SHOTS names a folder, saves the page there in both themes, as NAME.LANGUAGE.THEME.WIDTH.png. */
export async function saveShots(page: Page, name: string): Promise<void> {
  const folder = process.env.TOUR_SHOTS;
  if (!folder) return;
  const html = page.locator('html');
  const locale = (await html.getAttribute('lang'))?.slice(0, 2);
  const stem = name
    .replace(/[\w-]{20,}/g, 'ID')
    .match(/\w+/g)
    ?.join('-');
  const fullPage = (await page.locator('dialog[open]').count()) === 0;
  // The page's own theme comes last, and so stays selected.
  const themes = (await html.getAttribute('data-theme')) === 'dark' ? ['light', 'dark'] : ['dark', 'light'];
  for (const theme of themes) {
    await html.evaluate((element, value) => element.setAttribute('data-theme', value), theme);
    const file = `${stem}.${locale}.${theme}.${page.viewportSize()?.width}.png`;
    await page.screenshot({ path: path.join(folder, file), fullPage, caret: 'initial' });
  }
}

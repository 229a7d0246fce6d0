import type { Browser, Page } from '@playwright/test';
import { leanCluster } from './support/arrange.ts';
import { onEveryHost, sandbox } from './support/hosts.ts';
import { addingPackage } from './support/packages.ts';
import { runEnds, runHeading, signIn } from './support/pages.ts';
import { act } from './support/surface.ts';
import { deckGone, expect, test } from './support/test.ts';
import { beginUpgrade, buildZip, reviewUpgrade } from './support/upgrade.ts';

/** Pages stay current without a reload, in any number of tabs, and no request blocks them. */

test.use({ scenario: leanCluster, shared: true });

/** Returns a function that fails if the page was loaded again since. */
async function neverReloaded(page: Page): Promise<() => Promise<void>> {
  await page.evaluate(() => Object.assign(window, { isSameLoad: true }));
  return async () => expect(await page.evaluate(() => 'isSameLoad' in window)).toBe(true);
}

async function secondBrowser(browser: Browser, baseURL: string): Promise<Page> {
  const page = await (await browser.newContext({ baseURL })).newPage();
  await signIn(page);
  return page;
}

const actions = async (page: Page) => {
  // The status shows its age once the page has its scripts.
  await expect(page.getByText(/^Updated [^…]/)).toBeVisible();
  return page.getByRole('button', { name: 'Actions' });
};

test('ten visible tabs load, and each shows another user’s change', async ({
  page,
  context,
  deck,
  arranged,
  watch,
}) => {
  await signIn(page);
  const tabs: Page[] = [];
  for (let count = 0; count < 10; count++) {
    const tab = await context.newPage();
    watch(tab);
    await tab.goto(count % 2 ? '/alerts/silences' : `/clusters/${arranged.clusterId}`);
    tabs.push(tab);
  }
  const silence = { reason: 'seen in every tab', rule: 'disk-low', endsAt: new Date(Date.now() + 3_600_000) };
  expect(await act(page.request, deck.url, 'createSilence', silence)).toContain('"ok":true');
  for (const [count, tab] of tabs.entries())
    await expect(tab.getByText(count % 2 ? silence.reason : /^Updated [^…]/)).toBeVisible();
});

test('a menu works with arrow keys, a slow review is aborted, and a slow page or change blocks no link', async ({
  page,
  arranged,
}) => {
  await signIn(page);
  await page.goto(`/clusters/${arranged.clusterId}`);
  const button = await actions(page);
  await page.route('**/api/reviewOperation', () => undefined);
  await button.press('ArrowDown');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('Home');
  await expect(page.getByRole('menuitem', { name: 'Upgrade…' })).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitem', { name: 'Rolling restart of all…' })).toBeFocused();
  const asked = page.waitForRequest('**/api/reviewOperation');
  await page.keyboard.press('Enter');
  await asked;
  const aborted = page.waitForEvent('requestfailed', (request) => request.url().endsWith('/reviewOperation'));
  await page.keyboard.press('Escape');
  await aborted;
  await expect(button).toBeFocused();

  await page.goto('/settings/account');
  await page.route('**/api/changeOwnPassword', () => undefined);
  await expect(async () => {
    await page.getByRole('link', { name: 'API tokens' }).click({ trial: true });
    await page.getByLabel('Current password').fill('not-the-password');
    for (const field of await page
      .getByLabel(/new password/i)
      .and(page.locator('input'))
      .all())
      await field.fill('a-much-better-secret');
    const sent = page.waitForRequest('**/api/changeOwnPassword', { timeout: 5000 });
    await page.getByRole('button', { name: 'Change password' }).click();
    await sent;
  }).toPass({ timeout: 120_000 });
  const held = Promise.withResolvers<void>();
  await page.route('**/packages?*', (route) => held.promise.then(() => route.continue()));
  await page.getByRole('link', { name: 'Packages' }).click();
  await expect(page.getByRole('progressbar', { name: 'Loading the page' })).toBeAttached();
  held.resolve();
  await expect(page.getByRole('heading', { name: 'Packages', level: 1 })).toBeVisible();
});

test('a tooltip opens for the mouse and for touch', async ({ browser, deck, arranged }) => {
  const context = await browser.newContext({ baseURL: deck.url, hasTouch: true });
  const page = await context.newPage();
  await signIn(page);
  await page.goto(`/clusters/${arranged.clusterId}/runs`);
  const time = page.locator('main time[title]').first();
  await expect(async () => {
    const text = await time.getAttribute('title');
    await time.tap();
    await expect(page.locator('[data-tooltip]')).toHaveAttribute('data-tooltip', text, { timeout: 3000 });
  }).toPass({ timeout: 120_000 });
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-tooltip]')).toHaveCount(0);
  await time.hover();
  await expect(page.locator('[data-tooltip]')).toBeVisible();
  await context.close();
});

test('a tab of an older build says so, keeps what was typed, and changes nothing', async ({
  page,
  allowConsole,
}) => {
  allowConsole(/status of 409/);
  await signIn(page);
  await page.goto('/settings/tokens');
  await expect(async () => {
    await page.getByRole('button', { name: 'New token' }).first().click();
    await expect(page.getByRole('dialog')).toBeVisible({ timeout: 2000 });
  }).toPass({ timeout: 120_000 });
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('from an old tab');
  await page.route('**/api/*', (route) =>
    route.continue({ headers: { ...route.request().headers(), 'deck-build': 'older' } }),
  );
  await dialog.getByRole('button', { name: 'Create token' }).click();
  await expect(dialog.getByText(/Deck was updated.*nothing was done/)).toBeVisible();
  await expect(dialog.getByLabel('Name')).toHaveValue('from an old tab');
  await page.unroute('**/api/*');
  await dialog.getByRole('button', { name: 'Reload' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(page.getByText('from an old tab')).toHaveCount(0);
});

test('two browsers show a run’s pause, interruption and end, also across a restart of Deck', async ({
  page,
  browser,
  deck,
  arranged,
  watch,
  allowConsole,
}) => {
  allowConsole(deckGone);
  const version = sandbox('VERSION').replace(/\d+$/, (last) => String(Number(last) + 1));
  await signIn(page);
  await addingPackage(page);
  await page.getByLabel('Upload a zip').setInputFiles(buildZip(version));
  await expect(page.getByRole('row').filter({ hasText: version })).toBeVisible();
  await reviewUpgrade(page, arranged.clusterId, version, 'uploaded', 'Rolling, host by host');
  await beginUpgrade(page, version);
  const other = await secondBrowser(browser, deck.url);
  watch(other);
  await other.goto(page.url());
  const both = [page, other];
  const checks = await Promise.all(both.map(neverReloaded));
  const bothShow = async (status: string, button: string | RegExp) => {
    for (const each of both) {
      await expect(runHeading(each)).toContainText(status, { timeout: 600_000 });
      await expect(each.getByRole('button', { name: button }).first()).toBeVisible();
      await expect(each.getByText('The upgrade is in progress')).toHaveCount(0);
    }
  };

  await page.getByRole('button', { name: 'Pause before the next host' }).click();
  await bothShow('paused', /^Resume/);

  // A data node that halts at its start keeps the run going until Deck stops.
  await onEveryHost('touch /run/simulator-halts-datanode');
  await other
    .getByRole('button', { name: /^Resume/ })
    .first()
    .click();
  for (const each of both) await expect(runHeading(each)).toContainText('running');
  await deck.restart();
  await onEveryHost("rm /run/simulator-halts-datanode; pkill -CONT -f -- '-mode [d]atanode'; true");
  await bothShow('interrupted', /^Resume/);

  await page
    .getByRole('button', { name: /^Resume/ })
    .first()
    .click();
  await expect(runHeading(page)).not.toContainText('interrupted');
  await runEnds(page);
  await bothShow('succeeded', /^Finalize/);
  for (const check of checks) await check();
  await other.context().close();
});

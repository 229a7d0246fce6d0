import type { Locator, Page } from '@playwright/test';
import { query } from '@/lib/testing/test-database';
import { administrator, leanCluster, viewer } from './support/arrange.ts';
import { findingsInBothThemes } from './support/findings.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { fillSignIn, runEnds, signIn } from './support/pages.ts';
import { phoneFaults, phoneScreen } from './support/phone.ts';
import { alertRule } from './support/rows.ts';
import { saveShots } from './support/shots.ts';
import { deckGone, expect, test } from './support/test.ts';
import { open, prefer } from './support/tour.ts';

test.use({ scenario: leanCluster, shared: true, viewport: phoneScreen, hasTouch: true, isMobile: true });

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });

/** Waits for the element's scripts, because a tap before that is lost. */
async function tap(target: Locator): Promise<void> {
  await expect.poll(() => target.evaluate((each) => Object.keys(each).join())).toContain('__reactProps');
  await target.tap();
}

async function fits(page: Page, step: string): Promise<void> {
  await saveShots(page, `phone ${step}`);
  expect.soft(await phoneFaults(page), step).toEqual([]);
}

test('on a phone, an alert’s link leads through sign-in to acknowledging, silencing and starting the node', async ({
  page,
  deck,
  arranged,
}) => {
  const cluster = `/clusters/${arranged.clusterId}`;
  const dialog = page.getByRole('dialog');
  const alert = page.getByRole('row').filter({ hasText: 'Node down' });

  await test.step('a data node dies', async () => {
    await signIn(page);
    await alertRule(page, 'Node down');
    await tap(button(alert, 'Edit'));
    await dialog.getByLabel('Raise after (s)').fill('0');
    await tap(button(dialog, 'Save'));
    await expect(alert).toContainText('admin');
    const host = hosts[0] ?? '';
    const node = (await processesOf(host)).find(({ command }) => command.includes('-mode datanode'));
    await onHost(host, `kill -9 ${node?.pid}`);
    await page.goto('about:blank');
    await page.context().clearCookies();
  });

  await test.step('the link survives sign-in', async () => {
    await page.goto(cluster);
    await fits(page, 'sign-in');
    await fillSignIn(page, administrator);
    await expect(page).toHaveURL(deck.url + cluster);
    await expect(button(page, 'Start datanode1…')).toBeVisible();
    const state = page.getByRole('region', { name: 'Cluster state' });
    await expect(state.getByText(/datanode1 died at \d\d:.*[Ii]ts log shows no shutdown/)).toBeVisible();
    const isCut = (parts: Element[]) =>
      parts.some((part) => part.clientWidth > 0 && part.scrollWidth > part.clientWidth);
    expect(await state.locator('span, p').evaluateAll(isCut)).toBe(false);
    await fits(page, 'nodes');
    const topOf = async (part: Locator) => (await part.boundingBox())?.y ?? Number.NaN;
    const tabs = await topOf(page.getByRole('navigation', { name: 'Cluster', exact: true }));
    expect(await topOf(state)).toBeLessThan(tabs);
    expect(await topOf(page.getByRole('grid'))).toBeGreaterThan(tabs);
  });

  await test.step('acknowledge and silence', async () => {
    await page.goto('/alerts');
    await expect(alert).toContainText('datanode1');
    await tap(alert.locator('summary'));
    await fits(page, 'alerts');
    expect(await findingsInBothThemes(page)).toEqual([]);
    await tap(button(alert, 'Acknowledge'));
    await expect(alert).toContainText('admin');
    await tap(
      alert
        .getByRole('listitem')
        .filter({ hasText: 'Rule: Node down' })
        .getByRole('link', { name: 'Silence…' }),
    );
    await dialog.getByLabel('Reason').fill('Looking into it');
    await fits(page, 'silence');
    await tap(button(dialog, 'Start silence'));
    await expect(page.getByRole('row').filter({ hasText: 'Looking into it' })).toContainText('datanode1');
    await fits(page, 'silences');
  });

  await test.step('the cluster list leads to Health', async () => {
    await page.goto('/clusters');
    await expect(page.getByText('1 node down')).toBeVisible();
    await fits(page, 'clusters');
    await tap(page.getByRole('row').locator(`a[href="${cluster}/health"]`));
    await expect(page.getByRole('main')).toContainText('datanode1');
    await fits(page, 'health');
  });

  await test.step('start the node', async () => {
    await page.goto(cluster);
    await tap(button(page, 'Start datanode1…'));
    await expect(button(dialog, 'Start')).toBeEnabled();
    await fits(page, 'start');
    await tap(button(dialog, 'Start'));
    await runEnds(page);
    await fits(page, 'run');
  });

  await test.step('the pages fit in Chinese too', async () => {
    await prefer(page, deck.url, 'zh', 'dark');
    for (const address of [new URL(page.url()).pathname, '/clusters', `${cluster}/health`, cluster]) {
      await open(page, address);
      await fits(page, address);
    }
    await expect(page.locator('[data-row]').filter({ hasText: 'datanode1' })).toContainText('运行中');
  });
});

test('on a phone, one user requests a restart and another approves it', async ({ page, deck, arranged }) => {
  const cluster = `/clusters/${arranged.clusterId}`;
  await query(deck.database, `UPDATE "User" SET role = 'operator' WHERE username = '${viewer.username}'`);
  await signIn(page);
  await open(page, `${cluster}/runs/change-control`);
  await tap(button(page, 'Edit…'));
  await tap(page.getByLabel('A second user must approve'));
  await tap(button(page, 'Save'));
  await expect(page.getByText('Saved.')).toBeVisible();

  await signIn(page, viewer);
  await page.goto(cluster);
  await tap(button(page.getByRole('grid'), 'computenode1'));
  await expect(button(page.getByRole('dialog'), 'Last hour')).toBeVisible();
  await fits(page, 'node');
  await tap(button(page.getByRole('dialog'), 'Restart…'));
  await page.getByLabel('Note or ticket').fill('It has used up its memory');
  for (const box of await page.getByRole('dialog').getByRole('checkbox').all()) await box.check();
  await tap(button(page, 'Request approval'));
  await expect(button(page, 'Withdraw')).toBeVisible();

  await signIn(page);
  await open(page, '/runs');
  await fits(page, 'runs');
  await tap(page.getByRole('region', { name: 'Requests' }).getByRole('link'));
  await expect(page.getByText('It has used up its memory')).toBeVisible();
  await fits(page, 'approve');
  await tap(button(page, 'Approve and start now'));
  await runEnds(page);
});

test('charts line up, and nothing live stays green once Deck is out of reach', async ({
  page,
  deck,
  arranged,
  allowConsole,
}) => {
  allowConsole(deckGone);
  await signIn(page);
  const list = await page.context().newPage();
  await list.goto('/clusters');
  await page.setViewportSize({ width: 1270, height: 800 });
  await page.goto(`/clusters/${arranged.clusterId}`);
  const plots = page.locator('.u-over');
  const frames = () =>
    plots.evaluateAll((all) =>
      all.map((each) => `${each.getBoundingClientRect().top} ${each.clientWidth} ${each.clientHeight}`),
    );
  await expect(plots).toHaveCount(4);
  // Two rows of two.
  await expect.poll(async () => new Set(await frames()).size).toBe(2);
  for (const plot of await plots.all())
    await expect
      .poll(() => plot.evaluate((each) => each.clientWidth / Number(each.closest('figure')?.clientWidth)))
      .toBeGreaterThan(0.85);
  await saveShots(page, 'charts');

  const green = 'rgb(19, 115, 51)';
  const state = page.getByRole('heading', { name: 'Reads and writes work.' }).locator('svg');
  await expect(state).toHaveCSS('color', green);
  await expect(list.getByText('running', { exact: true })).toHaveCSS('color', green);
  await deck.kill9();
  await expect(state).not.toHaveCSS('color', green);
  await expect(list.getByText('outdated', { exact: true })).not.toHaveCSS('color', green);
  await saveShots(page, 'outdated');
});

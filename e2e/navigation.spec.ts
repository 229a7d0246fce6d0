import type { Page } from '@playwright/test';
import { leanCluster } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { findingsInBothThemes, scrollsSideways } from './support/findings.ts';
import { hosts, killEverything, onEveryHost } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: leanCluster });

const trades = `
db = database("dfs://trades", VALUE, 1..3)
db.createPartitionedTable(table(1..3 as day, 1..3 as price), "fills", \`day)`;

/** Types without waiting for the box, as a quick user does. */
async function search(page: Page, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(query);
  await expect(page.getByRole('combobox', { name: 'Search Deck' })).toHaveValue(query);
}

test('the tabs, the menu and the search lead to pages, nodes, tables and reviews', async ({
  page,
  arranged,
}) => {
  const cluster = `/clusters/${arranged.clusterId}`;
  const tabs = page.getByRole('navigation', { name: 'Cluster', exact: true });
  const header = page.locator('main header').first();
  const data = await Client.connect(`${hosts[0]}:8802`);
  await data.script(trades);
  data.close();
  await signIn(page);
  await page.goto(cluster);

  await test.step('the header is one line, and Maintenance shows scaling and change control', async () => {
    await expect(header).toContainText(/all 10 nodes running.*Leader.*Quorum/);
    await expect(page.getByText('Updated just now')).toBeVisible();
    expect((await header.boundingBox())?.height).toBeLessThan(40);
    await navigate(page, 'Cluster', 'Maintenance', 'Change control');
    await expect(tabs.locator('[aria-current]')).toHaveText('Maintenance');
    await expect(page.getByRole('link', { name: 'Scaling' })).toBeVisible();
  });

  await test.step('an action opens its review and starts nothing', async () => {
    const runs = async () => (await page.request.get('/api/listRuns')).json();
    const before = await runs();
    await search(page, 'restart datanode2');
    await page.keyboard.press('Enter');
    const review = page.getByRole('dialog', { name: 'Restart datanode2' });
    await expect(review.getByLabel('I understand what this means.')).toBeVisible();
    await expect(page).toHaveURL(cluster);
    await page.keyboard.press('Escape');
    await expect(review).toBeHidden();
    expect(await runs()).toEqual(before);
  });

  await test.step('the keyboard opens a node, and a click opens a table made outside Deck', async () => {
    await search(page, 'datanode');
    await expect(page.getByRole('listbox').getByRole('option', { selected: true })).toContainText(
      'datanode1',
    );
    expect(await findingsInBothThemes(page)).toEqual([]);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: /^datanode2/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await search(page, 'fills');
    await page.getByRole('option', { name: /^fills/ }).click();
    await page.waitForURL(/data\/table\?.*name=fills/);
  });

  await test.step('the navigation is not printed, and fits a phone', async () => {
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByRole('navigation')).toHaveCount(0);
    await page.emulateMedia({ media: 'screen' });
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await scrollsSideways(page)).toBe(false);
    await navigate(page, 'Main', 'My account', 'API tokens');
    await expect(page.getByRole('navigation', { name: 'Main' })).toBeHidden();
  });

  await test.step('a cluster that is down is searched as last seen, with a warning', async () => {
    await page.goto(cluster);
    await onEveryHost(killEverything);
    await expect(header).toContainText(/(?<!\d)0 of 10 nodes running/);
    const button = page.getByRole('complementary').getByRole('button', { name: 'Search' });
    await button.click();
    await page.getByRole('combobox', { name: 'Search Deck' }).fill('fills');
    await expect(page.getByRole('option', { name: /^fills/ })).toBeVisible();
    await expect(page.getByText('Deck cannot list the tables of market-data now.')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(button).toBeFocused();
  });
});

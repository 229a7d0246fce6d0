// @needs hosts=1
import type { Locator, Page } from '@playwright/test';
import { runningCluster, viewer } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { hosts } from './support/hosts.ts';
import { signIn } from './support/pages.ts';
import { expect, test } from './support/test.ts';

/** Tests "Why was it slow?", and the output of scheduled jobs on the same page. */

test.use({ scenario: runningCluster });

const LITERAL = '48151623';
const setup = `
t = table(1..2 as k, 1..2 as price)
pt = database("dfs://w", VALUE, 1..2).createPartitionedTable(t, "t", "k").append!(t)
def report(){ print("<b>42 rows</b> with password=Hunter2-opal") }
scheduleJob("daily", "Daily report", report, 17:30m, 2099.01.01, 2099.12.31, "D")
submitJob("daily", "Daily report", report)`;

/** Drags between two fractions of a chart's width. */
async function drag(page: Page, chart: Locator, from: number, to: number): Promise<void> {
  await chart.hover();
  const box = await chart.boundingBox();
  if (!box) throw new Error('The chart is not shown.');
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + from * box.width, y);
  await page.mouse.down();
  await page.mouse.move(box.x + to * box.width, y, { steps: 5 });
  await page.mouse.up();
}

test('a dragged period shows its queries by shape and by user, and a viewer sees no values', async ({
  page,
  arranged,
}) => {
  const base = `/clusters/${arranged.clusterId}`;
  const cpu = page.getByRole('img', { name: /^CPU:/ });
  const panel = page.getByRole('region', { name: 'Why was it slow?' });
  const shape = panel.getByRole('button', { name: /max\(price\)/ });
  const data = await Client.connect(`${hosts[0]}:8802`);
  await data.script(setup);
  await signIn(page);

  await test.step('a drag on the overview leads to that period', async () => {
    await page.goto(base);
    await expect(cpu).toBeVisible({ timeout: 90_000 });
    await drag(page, cpu, 0.8, 0.4);
    await expect(page).toHaveURL(/\/work\?from=\d+&to=\d+$/);
    await expect(panel.getByText(/of the query time|No queries were found/)).toBeVisible();
  });

  await test.step('queries that differ only in a value share a row', async () => {
    for (const last of [1, 2, 3])
      await data.script(`select max(price) from pt where price < ${LITERAL}${last}`);
    await panel.getByRole('button', { name: 'Last 15 min' }).click();
    const row = panel.getByRole('row').filter({ hasText: 'max(price)' });
    await expect(row.getByRole('cell').nth(1)).toHaveText('3');
    await shape.press('Enter');
    await expect(panel.getByText(LITERAL)).toBeVisible();
  });

  await test.step('the grouping is in the address, and a user leads to the limits', async () => {
    await panel.getByRole('button', { name: 'By user' }).click();
    await expect(page).toHaveURL(/&by=user$/);
    await expect(panel.getByRole('link', { name: 'Limits of admin' })).toHaveAttribute(
      'href',
      `${base}/accounts?user=admin#limits`,
    );
    await panel.getByRole('button', { name: 'By query shape' }).click();
  });

  await test.step('another drag abandons the reading, and so does Cancel', async () => {
    const isWorkload = (url: URL): boolean => url.pathname.endsWith('/streamQueries');
    await page.route(isWorkload, () => undefined);
    const held = page.waitForRequest((request) => isWorkload(new URL(request.url())));
    await panel.getByRole('button', { name: 'Last hour' }).click();
    const older = await held;
    const abandoned = page.waitForEvent('requestfailed', (request) => request === older);
    const next = page.waitForRequest((request) => isWorkload(new URL(request.url())));
    await drag(page, cpu, 0.3, 0.7);
    await abandoned;
    const newer = await next;
    const cancelled = page.waitForEvent('requestfailed', (request) => request === newer);
    await panel.getByRole('button', { name: 'Cancel' }).click();
    await cancelled;
    await expect(panel.getByText('You cancelled the reading.')).toBeVisible();
    await page.unroute(isWorkload);
    await panel.getByRole('button', { name: 'Try again' }).click();
    await expect(panel.getByText(/of the query time|No queries were found/)).toBeVisible();
  });

  await test.step('a scheduled job shows its last output as text, without secrets', async () => {
    await page.locator('summary', { hasText: 'Scheduled jobs' }).click();
    await page.getByRole('button', { name: 'Output of daily' }).click();
    await expect(page.getByRole('dialog')).toContainText('<b>42 rows</b>');
    await expect(page.getByRole('dialog')).not.toContainText('Hunter2');
  });

  await test.step('a viewer gets shapes, but no example, limits or output', async () => {
    await signIn(page, viewer);
    await page.goto(base);
    // The link moves until the charts have loaded.
    await expect(cpu).toBeVisible();
    await page.getByRole('link', { name: 'Why was it slow?' }).click();
    await shape.click();
    await expect(panel.getByText('Your role does not show examples')).toBeVisible();
    await expect(panel.getByRole('link', { name: /^Limits/ })).toHaveCount(0);
    await page.locator('summary', { hasText: 'Scheduled jobs' }).click();
    await expect(page.getByRole('region', { name: 'Scheduled jobs' })).toContainText('daily');
    await expect(page.getByRole('button', { name: /^Output/ })).toHaveCount(0);
    await expect(page.locator('main')).not.toContainText(LITERAL);
    const now = Date.now();
    const of = `clusterId=${arranged.clusterId}`;
    const sent = await page.request.get(`/api/streamQueries?${of}&from=${now - 3_600_000}&to=${now}`);
    expect(await sent.text()).toContain('max(price)');
    expect(await sent.text()).not.toContain(LITERAL);
    expect((await page.request.get(`/api/getJobOutput?${of}&node=datanode1&id=daily`)).status()).toBe(403);
  });
});

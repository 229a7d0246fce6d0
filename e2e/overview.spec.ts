import type { Locator, Page } from '@playwright/test';
import { runningCluster, viewer } from './support/arrange.ts';
import { findings } from './support/findings.ts';
import { fault, hosts, killNode } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { deckGone, expect, test } from './support/test.ts';

/** What a user sees of a running cluster: live metrics, crashes with evidence, a leader change, a lost majority. */

test.use({ scenario: runningCluster, shared: true });

const row = (page: Page, alias: string): Locator =>
  page.getByRole('grid').getByRole('row').filter({ hasText: alias });
const cell = (page: Page, alias: string, column: string): Locator =>
  row(page, alias).locator(`[data-column=${column}]`);

const hostRow = (page: Page, name: string): Locator => page.locator(`[data-host="${name}"]`);

async function deployed(page: Page, clusterId: string): Promise<void> {
  await signIn(page);
  await page.goto(`/clusters/${clusterId}`);
  await expect(page.getByRole('grid').getByText('running', { exact: true })).toHaveCount(12);
  await expect(page.getByText('Updated just now')).toBeVisible();
}

/** Returns the leader's alias as shown in the header. */
async function leaderShown(page: Page): Promise<string> {
  const text = await page.locator('header dl').first().textContent();
  const found = /Leader\s*(controller\d)/.exec(text ?? '')?.[1];
  if (!found) throw new Error(`no leader in: ${text}`);
  return found;
}

test('the node table supports sorting, filters, column choice and keyboard use, and a drawer shows node details', async ({
  page,
  arranged,
}) => {
  const clusterId = arranged.clusterId ?? '';
  await deployed(page, clusterId);

  await test.step('Connect gives addresses and code, also from a link', async () => {
    const dialog = page.getByRole('dialog', { name: /^How to connect to \S/ });
    await page.goto(`/clusters/${clusterId}?connect`);
    await expect(dialog.getByRole('listitem').first()).toContainText(`${hosts[0]}:8802`);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Connect', exact: true }).click();
    await dialog.getByLabel('JavaScript').check();
    await expect(dialog).toContainText(`ws://${hosts[0]}:8802`);
    await expect(dialog).not.toContainText(':8800');
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');
  });

  await test.step('nodes come first, with their addresses and without idle buttons', async () => {
    expect((await page.getByRole('region', { name: 'Nodes' }).first().boundingBox())?.y).toBeLessThan(350);
    await expect(page.getByRole('main').getByText('datanode2', { exact: true })).toHaveCount(1);
    await expect(page.getByRole('grid').locator('.text-running')).toHaveCount(0);
    await expect(cell(page, 'datanode2', 'site')).toHaveText(`${hosts[1]}:8802`);
    await expect(page.getByRole('button', { disabled: true })).toHaveCount(0);
  });

  await test.step('the figures say what works, and how much room is left', async () => {
    await expect(page.getByRole('region', { name: 'Cluster state' })).toContainText(
      /Reads and writes work\.Hosts that can fail1before writes stopFullest disk\d+% used/,
    );
  });

  await test.step('a view saved by an older release gains the agents and addresses', async () => {
    const older = JSON.stringify({ roles: ['controller'], hidden: ['site', 'mode'] });
    await page.evaluate((view) => localStorage.setItem('deck-overview', view), older);
    await page.reload();
    await expect(page.locator('[data-column=site]')).toHaveCount(6);
    await expect(page.locator('[data-column=mode]')).toHaveCount(0);
    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(page.getByText('Updated just now')).toBeVisible();
  });

  await test.step('metrics show their exact value on hover, and a controller’s disk capacity is shown as a dash', async () => {
    const memory = cell(page, 'datanode1', 'memoryUsed').locator('span');
    await expect(memory).toHaveText(/^\d+(\.\d)? MB$/);
    expect(await memory.getAttribute('title')).toMatch(/^\d{1,3}(,\d{3})+ B$/);
    await expect(row(page, 'datanode1').locator('[data-column]')).toHaveCount(8);
    await page.getByText('Columns', { exact: true }).click();
    await page.getByRole('button', { name: 'Show all', exact: true }).click();
    await page.keyboard.press('Escape');
    await expect(cell(page, 'controller1', 'diskCapacity')).toHaveText('—');
    await expect(cell(page, 'datanode1', 'diskCapacity')).toHaveText(/GB|TB/);
  });

  await test.step('a chart shows cluster-wide memory usage over time', async () => {
    const usage = page.getByRole('region', { name: 'Usage over time' });
    await usage.getByRole('button', { name: 'Last day' }).click();
    await expect(usage.getByRole('img', { name: /^Memory: used now \d/ })).toBeVisible();
    await expect(usage.getByText(/^limit \d/)).toBeVisible();
    await usage.getByLabel('A line per node').check();
    await expect(usage.getByRole('img', { name: /^Memory: (\w+node\d now .*){6}/ })).toBeVisible();
    await usage.getByLabel('A line per node').uncheck();
  });

  await test.step('the charts share a cursor, and one opens at full width by keyboard', async () => {
    const usage = page.getByRole('region', { name: 'Usage over time' });
    const memory = usage.getByRole('img', { name: /^Memory: used now/ });
    const box = async () => (await memory.boundingBox()) ?? { width: 0, height: 0 };
    await expect(memory).toBeVisible();
    const half = await box();
    expect(half.height).toBeGreaterThan(200);
    await expect(usage.locator('[data-events]')).toHaveCount(1);
    await memory.hover();
    await expect(usage.locator('figcaption').first()).toContainText(/^CPU \d\d:\d\d/);
    const toggle = usage.getByRole('button', { name: 'Full width: Memory' });
    await toggle.press('Enter');
    await expect.poll(async () => (await box()).width).toBeGreaterThan(2 * half.width);
    await page.keyboard.press('Enter');
    await expect(toggle).toHaveAttribute('aria-pressed', 'false');
  });

  await test.step('filters by text, role and state', async () => {
    await page.getByLabel('Filter nodes by text').fill(`data ${hosts[1]}`);
    await expect(page.locator('[data-row]')).toHaveCount(1);
    await page.getByLabel('Filter nodes by text').fill(hosts[2]);
    await expect(page.locator('[data-row]')).toHaveCount(4);
    await expect(page.locator('[data-host]')).toContainText([hosts[2]]);
    await page.getByLabel('Filter nodes by text').fill('');
    await page.getByRole('button', { name: /^Controller/ }).click();
    await expect(row(page, 'controller1')).toHaveCount(0);
    await page.getByLabel('State', { exact: true }).selectOption('not-running');
    await expect(page.getByText('No node matches the filters')).toBeVisible();
    await page.getByRole('button', { name: 'Show all nodes' }).click();
    await expect(page.locator('[data-row]')).toHaveCount(12);
  });

  await test.step('sort order, columns and role filters persist across a reload', async () => {
    await page.getByRole('button', { name: /^Agent/ }).click();
    const heading = page.getByRole('columnheader', { name: 'Node', exact: true });
    await heading.getByRole('button').click();
    await heading.getByRole('button').click();
    await expect(heading).toHaveAttribute('aria-sort', 'descending');
    await page.getByText('Columns', { exact: true }).click();
    await page.getByRole('checkbox', { name: /^Memory allocated/ }).uncheck();
    await page.keyboard.press('Escape');
    await page.reload();
    await expect(heading).toHaveAttribute('aria-sort', 'descending');
    await expect(page.getByRole('columnheader', { name: 'Memory allocated' })).toHaveCount(0);
    await expect(page.locator('[data-row="0"]')).toContainText('datanode3');
    await expect(page.locator('[data-row]')).toHaveCount(9);
  });

  await test.step('arrow keys move focus, Space selects, and Enter opens the drawer with node details and charts', async () => {
    await page.locator('[data-row="0"]').focus();
    await page.keyboard.press('ArrowDown');
    await expect(page.locator('[data-row="1"]')).toBeFocused();
    await page.keyboard.press('Space');
    await expect(page.getByText('1 selected')).toBeVisible();
    await page.getByLabel('Select all nodes shown').check();
    await expect(page.getByText('9 selected')).toBeVisible();
    await page.locator('[data-row="1"]').focus();
    await page.keyboard.press('Enter');
    const drawer = page.getByRole('dialog', { name: /datanode2/ });
    await expect(drawer.getByText(/running since/)).toBeVisible();
    await expect(drawer.getByRole('link', { name: hosts[1] })).toHaveAttribute('href', /^\/hosts\//);
    await expect(drawer.getByRole('link', { name: 'Log' })).toHaveAttribute('href', /logs\?node=datanode2/);
    await expect(drawer.getByRole('link', { name: /console/ })).toHaveAttribute(
      'href',
      `http://${hosts[1]}:8802/`,
    );
    await expect(drawer.getByRole('img', { name: /^Memory: used now/ })).toBeVisible();
    await expect(drawer).not.toContainText(/\.\d{5,} %/);
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(drawer).toHaveCount(0);
    await row(page, 'datanode2').getByRole('button', { name: 'datanode2' }).click();
    await drawer.getByRole('link', { name: 'Configuration' }).click();
    await expect(page.getByRole('region', { name: 'Effective values of datanode2' })).toBeVisible();
    await page.goto(`/clusters/${clusterId}`);
  });

  await test.step('without a sort, the nodes are grouped by host, and a host counts its hidden nodes too', async () => {
    await expect(page.getByText('Updated just now')).toBeVisible();
    await expect(page.locator('[data-host]')).toHaveCount(0);
    await page.getByRole('button', { name: 'Sorted by Node' }).click();
    await expect(page.locator('[data-host]')).toContainText(hosts.slice(0, 3));
    await expect(row(page, 'agent1')).toHaveCount(0);
    await expect(hostRow(page, hosts[0]).getByText('4/4 up')).toBeVisible();
    await expect(page.getByRole('meter', { name: 'Disk' })).toHaveCount(3);
    await expect(page.getByRole('meter', { name: 'Memory' })).toHaveCount(3);
    await expect(page.getByText('leader', { exact: true })).toHaveCount(1);
    expect(await findings(page)).toEqual([]);
    await row(page, 'computenode1').focus();
    await page.keyboard.press('ArrowDown');
    await expect(row(page, 'controller2')).toBeFocused();
    await page.keyboard.press('End');
    await expect(row(page, 'computenode3')).toBeFocused();
  });

  await test.step('a viewer sees the nodes but cannot select or operate them', async () => {
    await signIn(page, viewer);
    await page.goto('/clusters');
    const line = page.getByRole('row').filter({ hasText: 'market-data' });
    await expect(line.getByText('running', { exact: true })).toBeVisible();
    await expect(line.locator('a[href$="#free-space"]')).toHaveText(/^\d+%$/);
    await line.getByRole('link', { name: 'market-data' }).click();
    await expect(row(page, 'datanode1')).toContainText('running');
    await expect(page.getByRole('grid').getByRole('checkbox')).toHaveCount(0);
    await expect(page.getByRole('button', { name: /Start|Stop|Remove/ })).toHaveCount(0);
    await navigate(page, 'Cluster', 'Data', 'Streams');
    await expect(page.getByRole('link', { name: 'Query' })).toHaveCount(0);
  });
});

test('the overview reports a dead node with evidence, announces a new leader, and still shows status without quorum', async ({
  page,
  arranged,
  deck,
  allowConsole,
}) => {
  const clusterId = arranged.clusterId ?? '';
  await deployed(page, clusterId);

  await test.step('a killed data node is shown as stopped, with the evidence that Deck observed', async () => {
    await killNode(hosts[1] as string, 'datanode');
    await expect(cell(page, 'datanode2', 'state')).toContainText('stopped');
    await expect(cell(page, 'datanode2', 'memoryUsed')).toHaveText('—');
    await row(page, 'datanode2').getByRole('button', { name: 'datanode2' }).click();
    const drawer = page.getByRole('dialog', { name: /datanode2/ });
    await expect(drawer.getByText(/stopped since/)).toBeVisible();
    await expect(drawer.getByRole('alert').locator('p').nth(1)).not.toBeEmpty();
    await page.keyboard.press('Escape');
    await expect(page.locator('[data-row="0"]')).toContainText('datanode2');
    await expect(page.getByText('11 of 12 nodes running')).toBeVisible();
    const problem = page.getByRole('list', { name: 'Incidents' }).getByRole('listitem').first();
    await expect(problem).toContainText(/datanode2 died at \d\d:.*[Ii]ts log shows no shutdown/);
    expect(await problem.locator('p').evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
    await expect(hostRow(page, hosts[1])).toContainText('3/4 up');
    await expect(
      page.getByRole('region', { name: 'Next step' }).getByRole('button', { name: 'Start datanode2…' }),
    ).toBeVisible();
  });

  const first = await leaderShown(page);
  const hostOf = (alias: string) => hosts[Number(alias.at(-1)) - 1] as string;
  const second =
    await test.step('when the leader is killed, a notice names the new one without a page reload', async () => {
      await page.evaluate(() => Object.assign(window, { unbroken: true }));
      await killNode(hostOf(first), 'controller');
      const notice = page.getByText(
        new RegExp(`controller\\d has replaced ${first} as the leader controller \\(elected at \\d\\d:`),
      );
      await expect(notice).toBeVisible();
      const now = await leaderShown(page);
      expect(now).not.toBe(first);
      await expect(page.locator('main header').getByText('2 of 3')).toBeVisible();
      expect(await page.evaluate(() => 'unbroken' in window)).toBe(true);
      await expect(cell(page, now, 'state')).toContainText('leader');
      await page.getByText(/^Events \(/).click();
      await expect(page.getByRole('list', { name: 'Events' })).toContainText(`${now} became the leader.`);
      await expect(page.getByRole('list', { name: 'Events' })).toContainText('datanode2 became unavailable.');
      return now;
    });

  await test.step('opening a follower’s console names the leader and lets the user stay or go to it', async () => {
    const follower = ['controller1', 'controller2', 'controller3'].find(
      (alias) => alias !== first && alias !== second,
    );
    await page.goto(`/clusters/${clusterId}/console/${follower}`);
    await expect(
      page.getByText(`the leader, ${second} at ${hostOf(second)}:8800`, { exact: false }),
    ).toBeVisible();
    await page.getByRole('button', { name: 'Stay here' }).click();
    await expect(page.getByRole('link', { name: `Go to ${second}` })).toHaveAttribute(
      'href',
      `http://${hostOf(second)}:8800/`,
    );
    await page.getByRole('link', { name: 'Back to the overview' }).click();
  });

  await test.step('without quorum the page reports it and still shows which nodes are running', async () => {
    await killNode(hostOf(second), 'controller');
    await expect(page.getByRole('heading', { name: 'Reads and writes fail.' })).toBeVisible();
    await expect(
      page.getByText('1 of 3 controllers is in contact. The quorum is lost: a leader needs 2.').first(),
    ).toBeVisible();
    await expect(page.getByRole('button', { name: 'Set a new password…' })).toBeHidden();
    await expect(cell(page, second, 'state')).toContainText('stopped');
    await expect(page.locator('[data-row="0"]')).toBeInViewport();
    await expect(cell(page, 'datanode1', 'state')).toContainText('running');
    await expect(page.getByText(/^Updated (just now|\d s ago)/)).toBeVisible();
  });

  await test.step('the first host’s nodes stay on the first screen with all hosts off, and after their reboot', async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.evaluate(() => scrollTo(0, 0));
    for (const [kind, incident] of [
      ['poweroff', /hosts are not responding/],
      ['start', /rebooted|down/],
    ] as const) {
      await Promise.all(hosts.map((host) => fault(host, kind)));
      await expect(page.getByRole('list', { name: 'Incidents' })).toContainText(incident);
      await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
      await expect(page.locator('[data-row="3"]')).toBeInViewport({ ratio: 1 });
    }
  });

  await test.step('the page shows Reconnecting while Deck is down, and recovers when Deck is back', async () => {
    allowConsole(deckGone);
    await deck.stop();
    await expect(page.getByText(/^Reconnecting/)).toBeVisible();
    await deck.restart();
    await until('the page is live again', () => page.getByText(/^Updated (just now|\d s ago)/).isVisible());
    expect(await page.evaluate(() => document.querySelectorAll('[data-row]').length)).toBeGreaterThan(0);
  });
});

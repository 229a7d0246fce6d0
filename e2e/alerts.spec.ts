import type { Page } from '@playwright/test';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { type SmtpFake, smtpFake } from '@/lib/testing/alerts/smtp-fake';
import { query } from '@/lib/testing/test-database';
import { leanCluster, viewer } from './support/arrange.ts';
import { once } from './support/client.ts';
import { hosts, onHost, processesOf } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { acceptHazards } from './support/review';
import { alertRule, changingButtons, openedRow } from './support/rows.ts';
import { expect, test } from './support/test.ts';

interface Told {
  alerts: { event: string; rule: string; subject: string; cluster: { name: string } }[];
}

let sink: HttpSink;
let smtp: SmtpFake;
test.beforeEach(async () => {
  [sink, smtp] = await Promise.all([httpSink(), smtpFake()]);
});
test.afterEach(async () => {
  await Promise.all([sink.close(), smtp.close()]);
});

const told = () =>
  sink.posted
    .flatMap(({ body }) => (JSON.parse(body) as Told).alerts)
    .map(({ event, rule, subject }) => `${event} ${rule} ${subject}`);

/** Lets "Node down" clear within seconds. Its other delay stays, so that the leader notices the exit first. */
async function hurryNodeDown(page: Page): Promise<void> {
  const row = await alertRule(page, 'Node down');
  await row.getByRole('button', { name: 'Edit' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Clear after (s)').fill('2');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(row).toContainText('admin');
}

async function addWebhook(page: Page, name: string, address: string): Promise<void> {
  await page.goto('/alerts/channels');
  await page.getByRole('button', { name: 'Add channel' }).first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill(name);
  await dialog.getByLabel('Address').fill(address);
  await dialog.getByLabel('Signing key').fill('signing-secret-7');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByRole('row').filter({ hasText: name })).toBeVisible();
}

/** Returns the alias and process of a data node on the first host. */
async function dataNode(): Promise<{ address: string; alias: string; pid: number }> {
  const address = hosts[0] ?? '';
  const found = (await processesOf(address)).find(({ command }) => command.includes('-mode datanode'));
  const alias = /-home \S*\/([^/\s]+)\/?\s/.exec(found?.command ?? '')?.[1];
  if (!found || !alias) throw new Error(`no data node on ${address}`);
  return { address, alias, pid: found.pid };
}

/** Starts a node as DolphinDB's console does, bypassing Deck. */
async function startThroughLeader(page: Page, clusterId: string, alias: string): Promise<void> {
  const status = await (await page.request.get(`/api/getStatus?clusterId=${clusterId}`)).json();
  const leader = status.nodes.find((node: { alias: string }) => node.alias === status.leader);
  await once(`${leader.host}:${leader.port}`, 'startDataNode', [alias]);
}

/** Stops one node on purpose, from the cluster's overview. */
async function stopNode(page: Page, clusterId: string, alias: string): Promise<void> {
  await page.goto(`/clusters/${clusterId}`);
  await page.getByLabel(`Select ${alias}`, { exact: true }).click();
  await page.getByRole('button', { name: 'Stop…', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await acceptHazards(dialog);
  const typed = dialog.getByLabel(/^Type .* to confirm$/);
  if (await typed.isVisible()) {
    const label = await dialog.getByText(/^Type .* to confirm$/).textContent();
    await typed.fill(/^Type “(.*)” to confirm$/.exec(label ?? '')?.[1] ?? '');
  } else for (const box of await dialog.getByLabel('I understand what this means.').all()) await box.check();
  await dialog.getByRole('button', { name: 'Stop', exact: true }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
}

async function healthOf(page: Page, clusterId: string, alias: string): Promise<string | undefined> {
  const status = await (await page.request.get(`/api/getStatus?clusterId=${clusterId}`)).json();
  return status.nodes.find((node: { alias: string }) => node.alias === alias)?.health;
}

test.use({ scenario: leanCluster, shared: true });

test.describe('on a running cluster', () => {
  test('a killed node opens one incident that ends when it is back; a node stopped through Deck opens none', async ({
    page,
    deck,
    arranged,
    browser,
    watch,
  }) => {
    const clusterId = arranged.clusterId ?? '';
    await signIn(page);
    await hurryNodeDown(page);
    await addWebhook(page, 'operations', sink.url);
    await page.goto('/alerts');
    await expect(page.getByText('No open alerts')).toBeVisible();

    const { address, alias, pid } = await dataNode();
    await onHost(address, `kill -9 ${pid}`);
    const row = page.getByRole('row').filter({ hasText: alias });
    await expect(row).toContainText('Node down');
    await expect(page.getByRole('region', { name: 'Broken now' }).getByRole('row')).toHaveCount(2);
    await expect(row.locator('p').first()).toHaveText('Redundancy lost: Reads and writes work.');
    await expect(row.locator('p').nth(1)).toContainText(`${alias} is down`);
    await expect(row).toContainText(`Start ${alias}`);
    const timeline = row.getByRole('list', { name: 'Timeline' });
    await expect(timeline).toBeHidden();
    await row.locator('summary').press('Enter');
    await expect(timeline).toContainText(`Alert: Node down ${alias}`);
    await expect(row.getByRole('list', { name: 'Alerts' })).toContainText('is not running');
    await expect(
      page
        .getByRole('navigation', { name: 'Main' })
        .getByRole('link', { name: /Alerts/ })
        .locator('.text-failed'),
    ).toContainText('1');
    await until('the webhook is told', () => told().includes(`raised node-down ${alias}`));

    const context = await browser.newContext({ baseURL: deck.url });
    const other = await context.newPage();
    watch(other);
    await signIn(other, viewer);
    await other.goto('/alerts');
    await expect(other.getByRole('row').filter({ hasText: alias })).toContainText('not yet');
    await expect(other.getByText('Silence…')).toHaveCount(0);
    await row.getByRole('button', { name: 'Acknowledge' }).click();
    await expect(timeline).toContainText('Acknowledged by admin');
    await expect(other.getByRole('row').filter({ hasText: alias })).toContainText('admin');

    await startThroughLeader(page, clusterId, alias);
    await expect(page.getByText('No open alerts')).toBeVisible();
    await until('the webhook is told that it is over', () => told().includes(`cleared node-down ${alias}`));
    expect(told()).toEqual([`raised node-down ${alias}`, `cleared node-down ${alias}`]);
    await other.goto('/alerts/history');
    const past = other.getByRole('row').filter({ hasText: alias });
    const course = await openedRow(past);
    await expect(course).toContainText(/At its worst.*Reads: .*Writes: /);
    await course.locator('summary').click();
    await expect(course.getByRole('list', { name: 'Timeline' })).toContainText(
      /Alert: Node down.*Acknowledged by admin.*Resolved/,
    );
    await context.close();

    await stopNode(page, clusterId, alias);
    const stopped = async () => (await healthOf(page, clusterId, alias)) === 'stopped';
    await until('Deck sees that the node is stopped', stopped);
    // lib/alerts/evaluator.int.test.ts uses a fake clock to verify that no alert follows, however long the node
    // stays stopped.
    await until('Deck has noted that it is meant to be stopped', async () => {
      const rows = await query(
        deck.database,
        `SELECT CAST(value AS TEXT) AS value FROM "Setting" WHERE key = 'alerts-stopped-on-purpose'`,
      );
      return alias in JSON.parse(String(rows[0]?.value))[clusterId];
    });
    expect(told()).toHaveLength(2);
    await page.goto('/alerts');
    await expect(page.getByText('No open alerts')).toBeVisible();
  });
});

test.describe('channels and rules', () => {
  test('the Test button shows the receiver’s response, and secrets appear in neither pages nor the log', async ({
    page,
    deck,
  }) => {
    await signIn(page);
    await addWebhook(page, 'pager', `${sink.url}?key=address-secret-7`);
    const row = page.getByRole('row').filter({ hasText: 'pager' });
    await row.getByRole('button', { name: 'Test' }).click();
    await expect(page.getByRole('status').getByText(/HTTP 200 OK · ok \(\d+ ms\)/)).toBeVisible();
    expect(sink.posted[0]?.path).toBe('/hook?key=address-secret-7');
    sink.answer = (response) => void response.writeHead(418).end('no coffee\nsecond line');
    await row.getByRole('button', { name: 'Test' }).click();
    await expect(page.getByRole('alert').getByText(/HTTP 418 .* · no coffee \(\d+ ms\)/)).toBeVisible();
    await row.getByRole('button', { name: 'Edit' }).click();
    const pages = [await page.content()];
    await page.goto('/audit?text=alert-channel');
    const tests = page.getByRole('row').filter({ hasText: 'Test alert channel pager' });
    await expect(await openedRow(tests.first())).toContainText('alert-channel.test');
    pages.push(await page.content(), deck.log());
    for (const secret of ['address-secret-7', 'signing-secret-7']) expect(pages.join()).not.toContain(secret);
  });

  test('an e-mail channel sends through the mail server', async ({ page }) => {
    smtp.account = { user: 'deck', password: 'mail-secret-7' };
    await signIn(page);
    await page.goto('/alerts/channels');
    await page.getByRole('button', { name: 'Add channel' }).first().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('mailbox');
    await dialog.getByLabel('Type').selectOption('email');
    await dialog.getByLabel('Mail server (SMTP)').fill('127.0.0.1');
    await dialog.getByLabel('Encryption').selectOption('none');
    await dialog.getByLabel('Port').fill(String(smtp.port));
    await dialog.getByLabel('User').fill('deck');
    await dialog.getByLabel('Password').fill('mail-secret-7');
    await dialog.getByLabel('From').fill('deck@bank.example');
    await dialog.getByLabel('To', { exact: true }).fill('ops@bank.example, dba@bank.example');
    await dialog.getByLabel('Language').selectOption('zh');
    await dialog.getByRole('button', { name: 'Save' }).click();
    const row = page.getByRole('row').filter({ hasText: 'mailbox' });
    await row.getByRole('button', { name: 'Test' }).click();
    await expect(page.getByRole('status').getByText(/250 2\.0\.0 queued as 1/)).toBeVisible();
    expect(smtp.mails).toMatchObject([
      { from: 'deck@bank.example', to: ['ops@bank.example', 'dba@bank.example'] },
    ]);
  });

  test('an administrator edits, disables and resets a rule; a viewer has read-only access', async ({
    page,
    browser,
    deck,
    watch,
  }) => {
    await signIn(page);
    const row = await alertRule(page, 'Free disk space');
    await row.getByRole('button', { name: 'Edit' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel(/^Limit/).fill('15');
    await dialog.getByLabel('Enabled').uncheck();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect(row).toContainText('15 %');
    await expect(row).toContainText('off');

    const context = await browser.newContext({ baseURL: deck.url });
    const other = await context.newPage();
    watch(other);
    await signIn(other, viewer);
    for (const address of ['/alerts', '/alerts/history', '/alerts/rules', '/alerts/channels']) {
      await other.goto(address);
      await expect(other.getByRole('heading', { level: 1, name: 'Alerts' })).toBeVisible();
      const buttons = await changingButtons(other);
      expect(
        buttons.filter((text) => text !== 'Filter'),
        address,
      ).toEqual([]);
    }
    await context.close();

    await page.reload();
    await expect(page.getByRole('heading', { name: /\d changed, listed first/ })).toBeVisible();
    // An earlier test on this server may have changed a rule too.
    await expect(page.getByRole('row')).toContainText(['Free disk space', 'Host unreachable']);
    await alertRule(page, 'Free disk space');
    await (await openedRow(row)).getByRole('button', { name: 'Reset to default' }).click();
    await expect(row).toContainText('10 %');
    await expect(row).toContainText('default');
  });
});

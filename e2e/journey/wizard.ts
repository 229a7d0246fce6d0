// The journey from the first visit to the first query.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { administrator } from '../support/arrange.ts';
import { hosts, onHost, processesOf, sandbox } from '../support/hosts.ts';
import { beginDeployment, openLog, runEnds, runHeading, runView, showOwnRun } from '../support/pages.ts';
import { openedRow } from '../support/rows.ts';
import { expect, test } from '../support/test.ts';
import { config, dir, files, rows, sha256 } from './evidence.ts';

const panel = (page: Page, title: string) =>
  page.locator('section').filter({ has: page.getByRole('heading', { name: title, exact: true }) });
/** Goes to the next step and waits for the previous one to disappear, because both have links with the same names. */
export async function nextStep(page: Page): Promise<void> {
  const left = page.url();
  await page.getByRole('link', { name: 'Next step' }).click();
  await page.waitForURL((url) => url.href !== left);
}

export async function firstVisit(page: Page): Promise<void> {
  await page.goto('/');
  await expect(page).toHaveURL(/\/setup$/);
  await page.getByLabel('User name').fill(administrator.username);
  await page.getByLabel('Password').fill(administrator.password);
  await page.getByRole('button', { name: 'Create and sign in' }).click();
  await page.waitForURL('**/clusters');
  await expect(page.getByText('No clusters yet')).toBeVisible();
}

/**
 * Counts the clicks that a new user needs to reach the first query. Test-only checks run in `aside` and do not
 * count.
 */
export async function countClicks(page: Page) {
  const way = { clicks: 0, isAside: false };
  await page.exposeFunction('countClick', () => {
    if (!way.isAside) way.clicks += 1;
  });
  await page.addInitScript(() => {
    const { countClick } = window as unknown as { countClick: () => void };
    addEventListener('click', () => countClick(), true);
  });
  return {
    way,
    async aside<T>(title: string, inspect: () => Promise<T>): Promise<T> {
      way.isAside = true;
      const seen = await test.step(title, inspect);
      way.isAside = false;
      return seen;
    },
    /** The button that opens the file picker counts as one click. */
    async choose(label: string, path: string) {
      await page.getByLabel(label).setInputFiles(path);
      way.clicks += 1;
    },
  };
}
type Clicks = Awaited<ReturnType<typeof countClicks>>;

export async function addHosts(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Deploy a cluster' }).click();
  await page.getByLabel('Addresses').fill('10.0.0.[80-82]');
  await page.getByLabel('Password').fill(sandbox('ROOT_PASSWORD'));
  await page.getByRole('button', { name: 'Add and fetch host keys' }).click();
}

export async function acceptKeys(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Compare host keys' });
  for (const address of hosts) {
    const own = await onHost(address, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
    const row = dialog.getByRole('row').filter({ hasText: address });
    await expect(row).toContainText(own.split(' ')[1] as string);
  }
  await dialog.getByRole('button', { name: /accept and check/ }).click();
  await expect(page.getByText(/^ready/)).toHaveCount(hosts.length);
}

export async function uploadPackage(page: Page, { choose, aside }: Clicks): Promise<void> {
  const fileName = `DolphinDB_Linux64_V${sandbox('VERSION')}.zip`;
  const path = `${sandbox('PACKAGES')}/${fileName}`;
  await choose('Upload a zip', path);
  const steps = page.getByRole('navigation', { name: 'Deployment steps' });
  await expect(steps.getByRole('link', { name: 'Download' })).toContainText('ready');
  await aside('its hash is shown', async () => {
    await page.getByRole('link', { name: 'Packages' }).click();
    const row = page.getByRole('row').filter({ hasText: fileName });
    await expect(await openedRow(row)).toContainText(sha256(readFileSync(path)));
    await page.goBack();
  });
}

export async function newDraft(page: Page, name: string): Promise<string> {
  for (const address of hosts) await page.getByRole('checkbox', { name: address }).check();
  await page.getByLabel('Cluster name').fill(name);
  await page.getByRole('button', { name: 'Create draft and continue' }).click();
  await page.waitForURL('**/download');
  return page.url().split('/').at(-2) as string;
}

/** Checks that unsaved edits block the steps, and survive navigation and a reload. */
async function unsavedRemains(page: Page, step: string, act: string, typed: Locator): Promise<void> {
  const nav = page.getByRole('navigation', { name: 'Deployment steps' });
  await expect(nav.getByRole('link', { name: step })).toContainText('not saved');
  const before = page.url();
  // “Next step” would save them.
  await nav.locator('li:has([aria-current]) + li a').click();
  await page.waitForURL((url) => url.href !== before);
  if (act !== 'Deploy and start') await showOwnRun(page);
  await expect(page.getByRole('button', { name: act })).toBeDisabled();
  const told = page.getByRole('status').filter({ hasText: 'You have unsaved changes.' });
  await told.getByRole('link', { name: step }).click();
  await page.waitForURL(before);
  await page.reload();
  await expect(typed).toBeVisible();
}

export async function downloadStep(page: Page): Promise<void> {
  await expect(page.getByLabel('Installation directory on every host')).toHaveValue(dir);
  await page.getByLabel('Installation directory on every host').fill('/opt/dolphin db');
  await expect(page.getByText(/does not start if the path has spaces or non-ASCII characters/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Save' })).toBeDisabled();
  const refused = page.getByText(/does not start if the path has spaces or non-ASCII characters/);
  await unsavedRemains(page, 'Download', 'Install the licence now', refused);
  await page.getByLabel('Installation directory on every host').fill(dir);
  await expect(page.getByRole('button', { name: 'Saved' })).toBeVisible();
}

export async function licenceStep(page: Page, { choose }: Clicks): Promise<void> {
  await choose('Upload dolphindb.lic', `${sandbox('LICENCES')}/enterprise.lic`);
  const row = page.getByRole('row').filter({ hasText: 'Deck Sandbox Enterprise' });
  await expect(row).toContainText('chosen');
  await expect(row).toContainText('64 GB');
}

/** Checks that the initial settings fit the hosts. Returns the hashes of the previewed files by `address file`. */
export async function configurationStep(page: Page): Promise<Map<string, string>> {
  await expect(page.getByText('no errors')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Saved' })).toBeVisible();
  const write = page.getByRole('button', { name: 'Write the files now' });
  await showOwnRun(page);
  await expect(write).toBeEnabled();
  await page.getByText('Edit nodes and ports').click();
  await page.getByLabel('High availability (dfsHAMode=Raft)').uncheck();
  const save = page.getByRole('button', { name: 'Save configuration' });
  await unsavedRemains(page, 'Configuration', 'Deploy and start', save);
  await showOwnRun(page);
  await expect(write).toBeDisabled();
  await page.getByRole('button', { name: 'Discard changes' }).click();
  await expect(write).toBeEnabled();
  await expect(
    page.getByText('3 controllers form one Raft group. The cluster keeps working with up to 1 of them down.'),
  ).toBeVisible();
  const preview = panel(page, 'File preview');
  await page.getByText('Show the files of each host').click();
  // The preview shows the discarded change until the server has answered.
  await expect(preview.locator('pre')).toContainText('dfsHAMode=Raft');
  const previewed = new Map<string, string>();
  for (const [i, address] of hosts.entries()) {
    for (const file of files) {
      await preview.getByRole('button', { name: file, exact: true }).nth(i).click();
      await expect(preview.getByText(`${address} · ${file}`)).toBeVisible();
      // Step 4 shows the line that its option adds.
      const added = file === 'controller.cfg' ? 'datanodeRestartInterval=30\n' : '';
      previewed.set(`${address} ${file}`, sha256(`${await preview.locator('pre').textContent()}${added}`));
    }
  }
  return previewed;
}

const planned = (page: Page, stage: string, address: string | undefined) =>
  panel(page, 'Deploy and start')
    .locator(panel(page, stage))
    .getByRole('listitem')
    .filter({ has: page.locator('summary', { hasText: address ?? '' }) });

export async function seePlan(page: Page): Promise<void> {
  await expect(page.getByText('24 of 24 connections between hosts succeeded.')).toBeVisible();
  const field = page.getByLabel('New password for admin');
  const copied = await field.inputValue();
  await expect(page.getByLabel('Password', { exact: true })).toBeHidden();
  await expect(
    page.getByRole('checkbox', { name: 'I have saved it' }).and(page.locator(':invalid')),
    'an unsaved password keeps the form from being sent',
  ).toBeVisible();
  await page.goBack();
  await expect(field).toBeHidden();
  await nextStep(page);
  await expect(field, 'the copied password survives a visit to another step').toHaveValue(copied);
  await page.getByRole('button', { name: 'Dry run' }).click();
  const configure = planned(page, 'Write the configuration', hosts[1]);
  await expect(configure.getByText('to do')).toBeVisible();
  await configure.locator('summary').click();
  await expect(configure.getByText(`${config}/controller.cfg · new file`)).toBeVisible();
  await expect(configure.getByText('+ localSite=10.0.0.81:8800:controller2')).toBeVisible();
  await expect(configure.getByText('+ dfsHAMode=Raft')).toBeVisible();
  const start = planned(page, 'Start the controllers', hosts[0]);
  await start.locator('summary').click();
  await expect(start.getByText(/startController\.sh/).first()).toBeVisible();
  expect(await processesOf(hosts[0] as string)).toEqual([]);
  expect(await onHost(hosts[0] as string, `ls -A ${dir} 2>/dev/null | wc -l`)).toBe('0');
}

/** Runs the plan and checks that state and log lines arrive over the event stream, without polling. Returns the password that was shown. */
export async function watchRun(page: Page, { aside }: Clicks): Promise<string> {
  const streams: string[] = [];
  page.on('request', (request) => {
    if (request.resourceType() === 'eventsource') streams.push(request.url());
  });
  await page.getByRole('link', { name: 'Skip to step 4' }).click();
  const password = await beginDeployment(page);
  const heading = runHeading(page);
  const log = await aside('the log is opened', () => openLog(page));
  await expect(heading).toContainText('running');
  await expect(log.getByText(/SHA-256/).first()).toBeVisible();
  await expect(heading).toContainText('running');
  const lanes = hosts.map((name) => page.getByRole('region', { name }));
  for (const lane of lanes) await expect(lane).toBeVisible();
  await runEnds(page);
  const wizard = page.getByRole('navigation', { name: 'Deployment steps' });
  await expect(wizard.getByText('done', { exact: true })).toHaveCount(4);
  // The page is rendered again several times, and keeps its stream.
  expect(streams.filter((url) => url.includes('/followRun'))).toHaveLength(1);
  await aside('the steps are unfolded', async () => {
    for (const button of await page.getByRole('button', { name: 'Steps', exact: true }).all())
      await button.click();
  });
  const steps = page.getByRole('list', { name: 'Steps' });
  const { total } = await runView(page, page.url().split('/').at(-1));
  await expect(steps.getByRole('button', { name: /^(done|already done)/ })).toHaveCount(total);
  return password;
}

async function runScript(page: Page, title: string): Promise<void> {
  const script = panel(page, title);
  await script.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(script.getByText(/^done ·/)).toBeVisible();
}

export async function firstQuery(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Open the query workspace' }).click();
  await expect(page.getByRole('textbox', { name: 'Script 1' })).toBeFocused();
  await page.keyboard.type('6 * 7');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('42', { exact: true })).toBeVisible();
}

export async function databaseStep(page: Page): Promise<void> {
  await runScript(page, 'Create a database and a partitioned table');
  await runScript(page, 'Insert one day of sample price bars');
  await expect(page.getByText(`${rows} rows appended`)).toBeVisible();
  await expect(panel(page, 'Databases').getByText('dfs://deck_sample')).toBeVisible();
  await expect(panel(page, 'Databases').getByText('testTB')).toBeVisible();
}

export async function queryStep(page: Page): Promise<void> {
  await runScript(page, 'Load the table (its metadata only)');
  await runScript(page, 'Rows per day');
  await expect(panel(page, 'Rows per day').getByRole('cell', { name: String(rows) })).toBeVisible();
  await runScript(page, 'Daily OHLC per security');
  const ohlc = panel(page, 'Daily OHLC per security');
  await expect(ohlc.getByText('Rows 1–', { exact: false })).toContainText('of 5000');
  const first = await ohlc.getByRole('row').nth(1).textContent();
  await ohlc.getByRole('button', { name: 'Next' }).click();
  await expect(ohlc.getByRole('row').nth(1)).not.toHaveText(first as string);
  await expect(page.getByText('market-data is deployed and answers queries.')).toBeVisible();
  await expect(page.getByRole('link', { name: 'controller1 · 10.0.0.80:8800' })).toBeVisible();
  await expect(page.getByText('sites = ["10.0.0.80:8802", ')).toBeVisible();
  await page.getByRole('link', { name: 'Finish and open Overview' }).click();
  await page.waitForURL(/\/clusters\/\w+$/);
}

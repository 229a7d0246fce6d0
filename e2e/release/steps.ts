import { expect, type Page } from '@playwright/test';
import { administrator } from '../support/arrange.ts';
import { hosts, processesOf, sandbox } from '../support/hosts.ts';
import { runEnds } from '../support/pages.ts';

/** The first three hosts get the cluster; Deck runs on the others. */
export const nodeHosts = hosts.slice(0, 3);

/** Creates the first administrator with the token in Deck's output. */
export async function setUp(page: Page, url: string, output: string): Promise<void> {
  await page.goto(url);
  await page.getByLabel('Set-up token').fill(/set-up token.*: (\w+)/.exec(output)?.[1] ?? '');
  await page.getByLabel('User name').fill(administrator.username);
  await page.getByLabel('Password').fill(administrator.password);
  await page.getByRole('button', { name: 'Create and sign in' }).click();
  await page.waitForURL('**/clusters');
}

/** Deploys a cluster from an empty Deck; returns the path of its page. */
export async function deploy(page: Page, url: string): Promise<string> {
  await page.getByRole('link', { name: 'Deploy a cluster' }).click();
  await page.getByLabel('Addresses').fill(nodeHosts.join(' '));
  await page.getByLabel('Password').fill(sandbox('ROOT_PASSWORD'));
  await page.getByRole('button', { name: 'Add and fetch host keys' }).click();
  const keys = page.getByRole('dialog', { name: 'Compare host keys' });
  await expect(keys.getByText(/SHA256:/)).toHaveCount(3);
  await keys.getByRole('button', { name: /accept and check/ }).click();
  await expect(page.getByText(/^ready/)).toHaveCount(3);
  await page.getByLabel('Cluster name').fill('market-data');
  for (const address of nodeHosts) await page.getByRole('checkbox', { name: address }).check();
  await page.getByRole('button', { name: 'Create draft and continue' }).click();
  await page.waitForURL('**/download');
  const id = page.url().split('/').at(-2);
  await page
    .getByLabel('Upload a zip')
    .setInputFiles(`${sandbox('PACKAGES')}/DolphinDB_Linux64_V${sandbox('VERSION')}.zip`);
  const steps = page.getByRole('navigation', { name: 'Deployment steps' });
  await expect(steps.getByRole('link', { name: 'Download' })).toContainText('ready');
  await page.getByRole('link', { name: 'Next step' }).click();
  await page.getByLabel('Upload dolphindb.lic').setInputFiles(`${sandbox('LICENCES')}/enterprise.lic`);
  await expect(page.getByRole('row').filter({ hasText: 'Deck Sandbox Enterprise' })).toContainText('chosen');
  await page.goto(`${url}/clusters/new/${id}/start`);
  const start = page.getByRole('button', { name: 'Deploy and start', exact: true });
  await expect(start).toBeEnabled();
  await page.getByRole('checkbox', { name: 'I have saved it' }).check();
  await start.click();
  await runEnds(page);
  for (const address of nodeHosts) expect(await processesOf(address)).toHaveLength(4);
  return `/clusters/${id}`;
}

/** Restarts a compute node from the cluster's page, which needs the stored SSH login and cluster account. */
export async function restartNode(page: Page, clusterUrl: string): Promise<void> {
  const instance = async () =>
    (await processesOf(nodeHosts[0] as string)).find(({ command }) => command.includes('-mode computenode'))
      ?.instance;
  const before = await instance();
  await page.goto(clusterUrl);
  const box = page.getByLabel('Select computenode1');
  // A click before the page's own code runs is lost.
  await expect(async () => {
    if (!(await box.isChecked())) await box.click();
    await expect(page.getByText('1 selected')).toBeVisible({ timeout: 1000 });
  }).toPass();
  await page.getByRole('button', { name: 'Restart…', exact: true }).click();
  await page.getByRole('dialog').getByLabel('I understand what this means.').check();
  await page.getByRole('dialog').getByRole('button', { name: 'Restart', exact: true }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  expect([before, undefined]).not.toContain(await instance());
}

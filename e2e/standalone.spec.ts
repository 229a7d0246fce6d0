// @needs hosts=1

import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { Client } from './support/client.ts';
import { parameter } from './support/config.ts';
import { fault, hosts, onHost, sandbox } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { dialog } from './support/operate.ts';
import { addingPackage } from './support/packages.ts';
import { beginDeployment, runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { expect, test } from './support/test.ts';
import { clusterPages, open, prefer } from './support/tour.ts';
import { wordsOf } from './support/words.ts';

const [host = ''] = hosts;
const NEWER = '2.00.12.1';
const PORT = 8850;
const DOWNTIME = 'Downtime for every client';
/** 副本 also means the copy of a backup, and the agent workspace belongs to DolphinDB's AI features. */
const CLUSTER_WORDS =
  /leader|controller|\bagents?\b(?! workspace| 工作区)|\breplicas?\b|quorum|\braft\b|rolling (restart|upgrade)|cluster\.(cfg|nodes)|控制节点|代理节点|多数派|滚动|^副本|含副本/i;

test.use({ scenario: { hosts: [host], package: 'upload', licence: 'community' } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function expectNoClusterWords(page: Page): Promise<void> {
  const words = await wordsOf(page);
  expect
    .soft(
      words.filter((text) => CLUSTER_WORDS.test(text)),
      page.url(),
    )
    .toEqual([]);
}

/** Accepts the review on the page and waits for its run to succeed. */
async function carryOut(page: Page, verb: string, { isDowntime = false } = {}): Promise<void> {
  const start = page.getByRole('button', { name: verb, exact: true }).last();
  if (isDowntime) await expect(page.getByText(DOWNTIME)).toBeVisible();
  await expect(async () => {
    const questions = page.getByRole('group', { name: 'Hazards' }).getByRole('checkbox');
    for (const box of await questions.or(page.getByLabel('I understand')).all()) await box.check();
    for (const field of await page.getByLabel('Type “research” to confirm').all())
      await field.fill('research');
    await expect(start).toBeEnabled({ timeout: 500 });
  }).toPass({ timeout: 120_000, intervals: [0] });
  await expectNoClusterWords(page);
  await start.click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  await expectNoClusterWords(page);
}

async function deploy(page: Page): Promise<{ id: string; password: string }> {
  const next = async (step: string) => {
    await page.getByRole('link', { name: 'Next step' }).click();
    await page.waitForURL(`**/${step}`);
  };
  await page.goto('/clusters/new');
  await page.getByLabel('Cluster name').fill('research');
  await page.getByRole('checkbox', { name: host }).check();
  await page.getByLabel('Standalone server').check();
  await press(page, 'Create draft and continue');
  await page.waitForURL('**/download');
  const id = page.url().split('/').at(-2) ?? '';
  await next('licence');
  await press(page, 'Use this');
  await expect(page.getByText('chosen', { exact: true })).toBeVisible();
  await expectNoClusterWords(page);
  await next('configuration');
  await page.getByRole('radio', { name: 'Quick trial' }).check();
  await page.getByText('Show the files of each host').click();
  await expect(page.getByRole('button', { name: 'agent.cfg', exact: true }).first()).toBeVisible();
  await page.getByRole('radio', { name: 'Standalone server' }).check();
  await page.getByText('Edit nodes and ports').click();
  await page.getByLabel('Alias · local8848').fill('solo');
  await page.getByLabel('Port · solo').fill(String(PORT));
  await parameter(page, 'maxConnections').fill('400');
  await expect(page.getByText(`localSite=${host}:${PORT}:solo`)).toBeVisible();
  await press(page, 'Save configuration');
  await expect(page.getByRole('button', { name: 'Saved' })).toBeVisible();
  await next('start');
  await expect(page.getByText('passed', { exact: true })).toBeVisible();
  await expectNoClusterWords(page);
  const password = await beginDeployment(page);
  await runEnds(page);
  await expectNoClusterWords(page);
  return { id, password };
}

test('a standalone server keeps its rows through a restart, an upgrade, a rollback, a reboot and a restore', async ({
  page,
  deck,
  allowConsole,
}) => {
  // The Query tab asks for its earlier shell, which the restarts have closed.
  allowConsole(/status of 422.*\/getScriptOutcome/);
  test.skip(sandbox('LEVEL') !== '1', 'The hosts need systemd.');
  await signIn(page);
  const { id, password } = await test.step('it is deployed in the wizard', () => deploy(page));
  const base = `/clusters/${id}`;
  async function ask<T>(script: string): Promise<T> {
    const client = await Client.connect(`${host}:${PORT}`, password);
    return client.script<T>(script).finally(() => client.close());
  }
  const rows = async () => [...(await ask<number[]>('exec v from loadTable("dfs://kept", "t")'))].sort();
  const written = [11, 12, 13, 14, 15, 16];
  const connections = async () => Number(await ask('getConfig("maxConnections")'));

  await test.step('rows are written on the Query tab', async () => {
    await page.goto(`${base}/query`);
    await page.getByRole('textbox', { name: 'Script 1' }).fill(`t = table(1..6 as k, 11..16 as v)
kept = database("dfs://kept", VALUE, 1..6).createPartitionedTable(t, "t", "k")
kept.append!(t)
exec sum(v) from kept`);
    await page.keyboard.press('Control+Enter');
    await expect(page.getByText('81', { exact: true })).toBeVisible();
    expect(await rows()).toEqual(written);
  });

  await test.step('a parameter takes effect after a restart', async () => {
    expect(await connections()).toBe(400);
    await navigate(page, 'Cluster', 'Config');
    await parameter(page, 'maxConnections').fill('300');
    await page.keyboard.press('Control+s');
    await dialog(page).getByLabel('Restart now').check();
    await carryOut(page, 'Apply and restart', { isDowntime: true });
    expect(await connections()).toBe(300);
  });

  await test.step('tables and metadata are backed up', async () => {
    await page.goto(`${base}/backups/tables`);
    await press(page, 'New policy…');
    await dialog(page).getByLabel('Name', { exact: true }).fill('nightly');
    await expectNoClusterWords(page);
    await press(page, 'Save');
    await expect(dialog(page)).toBeHidden();
    await press(page, 'Back up now…');
    await carryOut(page, 'Start backup');
    await page.goto(`${base}/backups`);
    await press(page, 'Take a backup…');
    await carryOut(page, 'Take the backup');
  });

  await test.step('it is upgraded and rolled back', async () => {
    const built = execFileSync('bash', [sandbox('SH'), 'package', NEWER], { encoding: 'utf8' });
    await addingPackage(page);
    await page.getByLabel('Upload a zip').setInputFiles(built.trim().split('\n').at(-1) ?? '');
    await expect(page.getByRole('row').filter({ hasText: NEWER })).toBeVisible();
    await page.goto(`${base}/upgrade`);
    await page.getByLabel('New package').selectOption({ label: `${NEWER} (uploaded)` });
    await press(page, 'Check');
    await carryOut(page, `Upgrade to ${NEWER}`, { isDowntime: true });
    expect(await ask('version()')).toContain(NEWER);
    expect(await rows()).toEqual(written);
    await page.goto(`${base}/upgrade`);
    await press(page, 'Roll back…');
    await carryOut(page, 'Roll back', { isDowntime: true });
    expect(await ask('version()')).toContain(sandbox('VERSION'));
    expect(await rows()).toEqual(written);
  });

  await test.step('its service starts it after a reboot', async () => {
    await page.goto(base);
    const running = page.locator('main header').getByRole('link', { name: 'running', exact: true });
    await expect(running).toBeVisible();
    await fault(host, 'stop');
    await expect(running).toBeHidden();
    await expectNoClusterWords(page);
    await fault(host, 'start');
    await expect(running).toBeVisible();
    expect(await until('the table can be read', rows)).toEqual(written);
    expect(await connections()).toBe(300);
    expect(await onHost(host, 'systemctl list-units --state=running --no-legend "ddb*"')).toContain('ddb');
  });

  await test.step('the review of a restart warns of the downtime', async () => {
    await page.getByText('Actions', { exact: true }).click();
    await page.getByRole('menuitem', { name: 'Restart…' }).click();
    await expect(dialog(page).getByText(DOWNTIME)).toBeVisible();
    await expectNoClusterWords(page);
  });

  await test.step('a dropped table is restored', async () => {
    await ask('dropTable(database("dfs://kept"), "t")');
    await expect(rows()).rejects.toThrow();
    await page.goto(`${base}/backups/points`);
    await press(page, 'Restore…');
    await dialog(page).getByRole('combobox', { name: 'Database' }).selectOption({ label: 'dfs://kept' });
    await carryOut(page, 'Restore');
    expect(await rows()).toEqual(written);
  });

  await test.step('no page mentions the parts of a cluster, in either language', async () => {
    await open(page, `${base}/data/replicas`);
    await expect(page.getByText('This page does not apply to a standalone server')).toBeVisible();
    const own = clusterPages.map((path) =>
      path.replace('controller2', 'solo').replace(/\?(nodes|without)=.*/, ''),
    );
    const paths = [...own, '/accounts', '/data/table?database=dfs://kept&name=t'].map((path) => base + path);
    for (const locale of ['en', 'zh'] as const) {
      await prefer(page, deck.url, locale, locale === 'en' ? 'light' : 'dark');
      for (const path of ['/clusters', `/clusters/new/${id}/start`, `/clusters/new/${id}/query`, ...paths]) {
        await open(page, path);
        await expectNoClusterWords(page);
      }
    }
  });
});

import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { leanCluster, viewer } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { findings } from './support/findings.ts';
import { hosts, onHost } from './support/hosts.ts';
import { navigate } from './support/navigate.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { openedRow } from './support/rows.ts';
import { deckGone, expect, test } from './support/test.ts';

test.use({ scenario: leanCluster });

const [first = '', second = ''] = hosts;
const HOOKS = '/opt/dolphindb/server/simulator-backup';
const PARTITIONS = 200;

async function inspect(page: Page): Promise<void> {
  expect(await findings(page, { all: true })).toEqual([]);
}

/** Appends one row after another, and retries when a backup holds the lock or the crash rolls a write back. */
function retryingWriter(client: Client) {
  const writer = { acknowledged: 0, running: true };
  const done = (async () => {
    while (writer.running) {
      const key = (writer.acknowledged % PARTITIONS) + 1;
      try {
        await client.script(`loadTable("dfs://ticks", "t").append!(table([${key}] as k, [0] as v))`);
        writer.acknowledged++;
      } catch (error) {
        if (!/S00002|rolled back, because datanode1 went offline/.test(String(error))) throw error;
      }
      await sleep(300);
    }
  })();
  done.catch(() => {});
  return Object.assign(writer, { done });
}

test('a backup under continuous writes survives crashes of Deck and of its data node', async ({
  page,
  arranged,
  deck,
  allowConsole,
}) => {
  allowConsole(deckGone);
  const base = `/clusters/${arranged.clusterId}`;
  const client = await Client.connect(`${second}:8802`);
  await client.script(`t = table(1..${PARTITIONS} as k, 1..${PARTITIONS} as v)
database("dfs://ticks", VALUE, 1..${PARTITIONS}).createPartitionedTable(t, "t", "k").append!(t)
database("dfs://scratch", VALUE, 1..2).createPartitionedTable(t, "t", "k")`);
  await signIn(page);
  await page.goto(base);
  await navigate(page, 'Cluster', 'Backups');
  const database = (name: string) =>
    page.getByRole('region', { name: 'Backup status by database' }).getByRole('row', { name });
  await expect(database('dfs://ticks')).toContainText('no policy');

  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'New policy…' }).click();
  await dialog.getByLabel('Name', { exact: true }).fill('nightly');
  await dialog.getByLabel('Selected databases or tables').check();
  await dialog.getByLabel('dfs://ticks').check();
  await dialog.getByLabel('Back up', { exact: true }).selectOption('cron');
  await dialog.getByLabel('Cron expression for backups').fill('0 2 30 2 *');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog).toContainText('Enter a cron expression with five fields');
  await inspect(page);
  await dialog.getByLabel('Cron expression for backups').fill('0 2 29 2 *');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(database('dfs://ticks')).toContainText('not backed up yet');

  const writer = retryingWriter(client);
  await onHost(first, `echo '{"hold":{"backup":70}}' > ${HOOKS}.json`);
  await page.getByRole('button', { name: 'Back up now…' }).click();
  await expect(dialog.getByRole('row', { name: 'dfs://ticks' })).toContainText(/about \d.*about \d/);
  await expect(dialog).toContainText('the final stage blocks writes to the whole database');
  await expect(dialog).toContainText(/which has \d.* free/);
  await inspect(page);
  await dialog.getByRole('button', { name: 'Start backup' }).click();
  await expect(page.getByText(`Partitions: 50 / ${PARTITIONS}`)).toBeVisible();
  await until('the backup is held', () => onHost(first, `ls ${HOOKS}.held 2>/dev/null || true`));
  await inspect(page);
  const run = page.url();

  await deck.kill9();
  await deck.restart();
  await until('Deck has resumed the backup', async () => {
    const { status, attempt } = await (
      await page.request.get(run.replace('/runs/', '/api/getRun?runId='))
    ).json();
    return status === 'running' && attempt === 2;
  });
  await onHost(first, `kill -9 $(pgrep -f 'localSite [^ ]*:datanode1 '); rm ${HOOKS}.*`);
  const acknowledged = writer.acknowledged;
  await page.goto(base);
  await page.getByRole('button', { name: 'Start all' }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  await page.goto(run);
  await runEnds(page);
  writer.running = false;
  await writer.done;
  client.close();

  await page.goto(`${base}/backups/points`);
  await openedRow(page.getByRole('row', { name: '1 table in 1 database' }));
  const contents = await page.getByRole('listitem').filter({ hasText: 'dfs://ticks/t' }).textContent();
  expect(contents).toContain(`partitions: ${PARTITIONS}`);
  expect(Number(/rows: (\d+)/.exec(contents ?? '')?.[1])).toBeGreaterThanOrEqual(PARTITIONS + acknowledged);
  await page.getByLabel('Reason for a pin').fill('Audit');
  await page.getByRole('button', { name: 'Pin', exact: true }).click();
  await expect(page.getByText(/Pinned by .*“Audit”/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Delete…' })).toBeDisabled();
  await inspect(page);
  await page.getByRole('link', { name: 'Protection' }).click();
  await expect(database('dfs://ticks').getByText('backed up', { exact: true })).toBeVisible();
  await expect(database('dfs://scratch')).toContainText('no policy');
  await inspect(page);

  const protection = page.url();
  await signIn(page, viewer);
  await page.goto(protection);
  await expect(page.getByRole('region', { name: 'Policies' })).toContainText('succeeded');
  await openedRow(page.getByRole('region', { name: 'Policies' }).getByRole('row', { name: /^nightly/ }));
  await expect(page.getByRole('button', { name: /Back up now|New policy|Edit/ })).toHaveCount(0);
});

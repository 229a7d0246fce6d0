import type { Locator, Page } from '@playwright/test';
import { resume } from './faults/runs.ts';
import { leanCluster, viewer } from './support/arrange.ts';
import { Client } from './support/client.ts';
import { findings } from './support/findings.ts';
import { open } from './support/freeze.ts';
import { hosts, onHost } from './support/hosts.ts';
import { runEnds, runHeading, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { acceptHazards } from './support/review';
import { openedRow } from './support/rows.ts';
import type { Deck } from './support/server.ts';
import { deckGone, expect, test } from './support/test.ts';

/**
 * Backups of a running cluster: taken, drilled, found damaged, deleted by typing the name, resumed after Deck
 * was killed, and taken on a schedule.
 */

test.use({ scenario: leanCluster });

const [first = '', second = '', third = ''] = hosts;
const base = '/opt/dolphindb/.deck/backups';
const copies = '/opt/dolphindb/copies';
const rows = (page: Page): Locator => page.getByRole('region', { name: 'Backups' }).getByRole('row');
const row = (page: Page, kind: string): Locator => rows(page).filter({ hasText: kind });

/** Opens the only manual backup, and returns its details. */
const details = (page: Page): Promise<Locator> => openedRow(row(page, 'manual').first());

async function editSchedule(page: Page, clusterId: string): Promise<void> {
  await open(page, `/clusters/${clusterId}/backups`);
  await page.getByRole('button', { name: 'Edit…' }).click();
}

async function write(): Promise<void> {
  const client = await Client.connect(`${first}:8802`);
  try {
    await client.script(`t = table(1..6 as k, 1..6 as v)
database("dfs://kept", VALUE, 1..6).createPartitionedTable(t, "t", "k").append!(t)`);
  } finally {
    client.close();
  }
}

const expectAccessible = async (page: Page): Promise<void> =>
  expect(await findings(page, { all: true })).toEqual([]);

async function take(page: Page, clusterId: string, note: string, inspect = false): Promise<void> {
  await page.goto(`/clusters/${clusterId}/backups`);
  await page.getByRole('button', { name: 'Take a backup…' }).click();
  await page.getByRole('dialog').getByLabel('Note').fill(note);
  if (inspect) await expectAccessible(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Take the backup' }).click();
  await page.waitForURL('**/runs/*');
}

const STALL = '/usr/local/bin/mkdir';
/** Hangs once, as a backup begins. The review would skip a frozen host. */
const stallBackup = `printf '%s\\n' '#!/bin/sh' 'case "$*" in *.part/files) rm "$0"; exec sleep 900 ;; esac' 'exec /bin/mkdir "$@"' > ${STALL}; chmod +x ${STALL}`;

test.afterEach(() => onHost(third, `rm -f ${STALL}`));

/**
 * Kills Deck when two hosts have finished their part of a backup and the third has not. After resuming, the backup
 * is complete.
 */
async function interrupt(page: Page, clusterId: string, deck: Deck): Promise<void> {
  await onHost(third, stallBackup);
  await take(page, clusterId, 'cut off');
  for (const host of [first, second])
    await until(
      `the part of ${host}`,
      async () => (await onHost(host, `ls ${base}/*/manifest.json 2>/dev/null || true`)) !== '',
    );
  await until(
    'the third part hangs',
    async () => (await onHost(third, `ls ${STALL} 2>/dev/null || true`)) === '',
  );
  await deck.kill9();
  await deck.restart();
  await page.reload();
  await expect(runHeading(page)).toContainText('interrupted');
  // Only complete copies have a name without `.part`.
  expect(await onHost(third, `find ${base} -name manifest.json 2>/dev/null || true`)).toBe('');
  await resume(page, page.url().split('/').at(-1) as string);
  await runEnds(page);
  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(await details(page)).toContainText('3 locations');
}

async function press(page: Page, clusterId: string, button: string): Promise<void> {
  await page.goto(`/clusters/${clusterId}/backups`);
  await (await details(page)).getByRole('button', { name: button }).click();
  await page.waitForURL('**/runs/*');
}

test('an online backup is taken, drilled, flagged when damaged, deleted, resumed after a crash and scheduled', async ({
  page,
  arranged,
  browser,
  deck,
  allowConsole,
}) => {
  // Deck is restarted, and killed once.
  allowConsole(deckGone);
  // An aborted script load raises an exception without a message.
  allowConsole(/^exception: $/);
  const clusterId = arranged.clusterId as string;
  await signIn(page);
  await write();

  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(page.getByText('No backups yet')).toBeVisible();
  await editSchedule(page, clusterId);
  await page.getByLabel('Also copy to').selectOption({ index: 2 });
  await page.getByLabel('Directory for copies').fill(copies);
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('Saved.')).toBeVisible();
  await take(page, clusterId, 'before the audit', true);
  await runEnds(page);
  const hashes = (host: string, dir: string) =>
    onHost(host, `cd ${dir} && find . -type f | sort | xargs sha256sum`);
  expect(await hashes(second, `${copies}/*/${first}/1/*`)).toBe(await hashes(first, `${base}/*`));
  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(row(page, 'manual')).toContainText('before the audit');
  await expect(row(page, 'manual')).toContainText('verified when taken');
  await expect(row(page, 'manual')).toContainText(/\d (KB|MB)/);
  await expect(await details(page)).toContainText('Raft log');

  await press(page, clusterId, 'Run a drill');
  await runEnds(page);
  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(row(page, 'manual')).toContainText('passed a drill');

  const spoil = (host: string, dir: string) =>
    onHost(host, `f=$(ls ${dir}/*/files/datanode1.chunkMeta/editlog.0) && echo x >> "$f"`);
  await spoil(first, base);
  await press(page, clusterId, 'Verify');
  await runEnds(page);
  expect(await hashes(first, `${base}/*`)).toBe(await hashes(second, `${copies}/*/${first}/1/*`));

  await spoil(first, base);
  await spoil(second, `${copies}/*/${first}/1`);
  await press(page, clusterId, 'Verify');
  await runEnds(page, 'failed');
  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(row(page, 'manual')).toContainText('damaged');
  await expect(await details(page)).toContainText('datanode1.chunkMeta/editlog.0: SHA-256');

  await expectAccessible(page);

  const context = await browser.newContext({ baseURL: deck.url, locale: 'en-GB' });
  const other = await context.newPage();
  await signIn(other, viewer);
  await other.goto(`/clusters/${clusterId}/backups`);
  await expect(row(other, 'manual')).toContainText('damaged');
  await details(other);
  await expect(
    other.getByRole('button', { name: /Take a backup|Verify|Run a drill|Restore|Delete|Edit/ }),
  ).toHaveCount(0);
  await context.close();

  await (await details(page)).getByRole('button', { name: 'Delete…' }).click();
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true });
  await expect(confirm).toBeDisabled();
  await acceptHazards(page);
  await expect(confirm).toHaveAccessibleDescription('Type market-data first.');
  await page.getByRole('dialog').getByLabel('Type “market-data” to confirm').fill('market-data');
  await confirm.click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
  expect(await onHost(first, `ls ${base}`)).toBe('');
  expect(await onHost(second, `find ${copies} -type f`)).toBe('');

  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(page.getByText('No backups yet')).toBeVisible();
  await interrupt(page, clusterId, deck);
  await editSchedule(page, clusterId);
  await page.getByLabel('Back up metadata and configuration regularly').check();
  await page.getByLabel('Backups to keep').fill('2');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('Saved.')).toBeVisible();
  await deck.restart();
  await page.goto(`/clusters/${clusterId}/backups`);
  await expect(row(page, 'scheduled')).toContainText('while running');
});

// @needs hosts=1 seaweedfs rsyslog
import type { Page } from '@playwright/test';
import { rsyslog } from '@/lib/testing/rsyslog';
import { seaweedFs } from '@/lib/testing/seaweedfs';
import { leaderSite } from './faults/cluster.ts';
import { administrator, readyDraft, runningCluster } from './support/arrange.ts';
import { Client, once } from './support/client.ts';
import { findingsInBothThemes } from './support/findings.ts';
import { cleanHosts, hosts, onEveryHost } from './support/hosts.ts';
import { beginDeployment, fillSignIn, runEnds, signIn } from './support/pages.ts';
import { acceptHazards, hazards } from './support/review.ts';
import { startDeck } from './support/server.ts';
import { arrangedDataDir } from './support/template.ts';
import { deckGone, expect, test } from './support/test.ts';

const TICKS = 'loadTable("dfs://market", "ticks")';
/** Older servers cannot back up users. */
const version = '3.00.2';
const node = `${hosts[0]}:8802`;
let s3: Awaited<ReturnType<typeof seaweedFs>>;

async function ask<T>(script: string, password?: string): Promise<T> {
  const client = await Client.connect(node, password);
  return client.script<T>(script, 60_000).finally(() => client.close());
}

async function submit(page: Page, name: string): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await page.waitForURL('**/runs/*');
  await runEnds(page);
}

async function addTarget(
  page: Page,
  origin: string,
  name: string,
  type: string,
  fields: Record<string, string>,
  more?: () => Promise<void>,
) {
  const dialog = page.getByRole('dialog');
  await page.goto(`${origin}/settings/offsite`);
  await page.getByRole('button', { name: 'Add target' }).click();
  await dialog.getByLabel('Type').selectOption(type);
  for (const [label, value] of Object.entries({ Name: name, ...fields }))
    await dialog.getByLabel(label, { exact: true }).fill(value);
  await dialog.getByLabel('Used by').selectOption('all');
  await more?.();
  await dialog.getByRole('button', { name: 'Test' }).click();
  await expect(dialog).toContainText(
    type === 'host'
      ? /Deck wrote, listed and read a test file.*do not count as off-site/
      : 'Deck wrote, listed, read and deleted a test file.',
  );
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog).toBeHidden();
}

/** The first Deck generates it, and the second imports it. */
let encryptionKey = '';

async function encrypt(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  if (encryptionKey) {
    await dialog.getByLabel('Encryption', { exact: true }).selectOption('import');
    return dialog.getByLabel('Encryption key', { exact: true }).fill(encryptionKey);
  }
  encryptionKey = (await dialog.getByText(/^AGE-SECRET-KEY-1/).textContent()) ?? '';
  await dialog.getByLabel('I have stored the key').check();
}

const addBucket = (page: Page, origin: string) =>
  addTarget(
    page,
    origin,
    'vault',
    's3',
    {
      Endpoint: s3.endpoint,
      Bucket: s3.bucket,
      'Access key': s3.accessKey,
      'Secret key': s3.secretKey,
      'Rate limit in MB/s (optional)': '50',
    },
    () => encrypt(page),
  );

test.describe('off-site copies', () => {
  test.use({ scenario: { ...runningCluster, version } });
  test.beforeAll(async () => {
    s3 = await seaweedFs();
  });
  test.afterAll(() => s3.close());

  test('rows and users are restored from S3 after the hosts and Deck are lost', async ({
    page,
    arranged,
    deck,
    allowConsole,
  }) => {
    allowConsole(deckGone);
    const dialog = page.getByRole('dialog');
    await once(await leaderSite(), 'createUser', ['quant', 'Pw-123456']);
    await ask(`t = table(take(1..20, 500) as day, 1..500 as id)
database("dfs://market", VALUE, 1..20).createPartitionedTable(t, "ticks", "day").append!(t)`);
    const rows = async (password?: string) => [
      Number(await ask(`exec count(*) from ${TICKS}`, password)),
      Number(await ask(`exec sum(day * id) from ${TICKS}`, password)),
    ];
    const before = await rows();
    expect(before[0]).toBe(500);

    await test.step('a backup is copied to S3 automatically, and to a host on request', async () => {
      const base = `/clusters/${arranged.clusterId}/backups`;
      await signIn(page);
      await addBucket(page, '');
      await addTarget(page, '', 'spare', 'host', { Directory: '/opt/offsite' }, async () => {
        await dialog.getByLabel('Encryption', { exact: true }).selectOption('off');
      });
      for (const secret of [s3.secretKey, encryptionKey]) expect(await page.content()).not.toContain(secret);
      await page.goto(`${base}/tables`);
      await page.getByRole('button', { name: 'New policy…' }).click();
      await dialog.getByLabel('Name', { exact: true }).fill('nightly');
      await dialog.getByLabel('Off-site copy').selectOption({ label: 'vault' });
      await dialog.getByRole('button', { name: 'Save' }).click();
      await expect(dialog).toBeHidden();
      await page.getByRole('button', { name: 'Back up now…' }).click();
      await submit(page, 'Start backup');
      await page.goto(`${base}/offsite`);
      await expect(page.getByRole('row', { name: /nightly.*up to date/ })).toBeVisible({ timeout: 60_000 });
      await page.getByRole('button', { name: 'Copy a restore point…' }).click();
      await expect(dialog).toContainText('The off-site target is on a host of this cluster.');
      await submit(page, 'Copy and verify');
      await page.goto(`${base}/offsite`);
      await expect(page.getByRole('row', { name: /dfs:\/\/market.*verified.*Expires/ })).toHaveCount(2);
      expect(await findingsInBothThemes(page)).toEqual([]);
    });

    await page.goto('about:blank');
    await deck.remove();
    await cleanHosts();
    expect((await onEveryHost('ls /opt')).join('').trim()).toBe('');

    const fresh = await arrangedDataDir({ ...readyDraft, version });
    const second = await startDeck({ dataDir: fresh.dir });
    try {
      const base = `${second.url}/clusters/${fresh.arranged.clusterId}/backups`;
      await page.goto(`${second.url}/sign-in`);
      await fillSignIn(page, administrator);
      await page.waitForURL('**/clusters');
      await page.goto(`${second.url}/clusters/new/${fresh.arranged.clusterId}/start`);
      const password = (await beginDeployment(page)) || undefined;
      await runEnds(page);
      expect(await ask('existsDatabase("dfs://market")', password)).toBe(false);
      const signInAsQuant = () => once(node, 'login', ['quant', 'Pw-123456'], false);
      await expect(signInAsQuant()).rejects.toThrow();

      await addBucket(page, second.url);
      await page.getByRole('button', { name: 'Scan for copies' }).click();
      await expect(page.getByText('Copies found in vault: 1')).toBeVisible();
      await page.goto(`${base}/offsite`);
      await expect(page.getByRole('row', { name: /dfs:\/\/market.*verified/ })).toBeVisible();
      await page.getByRole('button', { name: 'Fetch…' }).click();
      await submit(page, 'Fetch');
      await page.goto(`${base}/points`);
      await page.getByRole('button', { name: 'Restore…' }).click();
      await dialog.getByRole('combobox', { name: 'Database' }).selectOption({ label: 'All databases' });
      await dialog.getByLabel('Also restore users').check();
      await expect(dialog).toContainText('Add missing users and permissions');
      await expect(hazards(dialog)).toContainText('access that the cluster does not have today');
      await acceptHazards(dialog);
      await submit(page, 'Restore');
      expect(await rows(password)).toEqual(before);
      await signInAsQuant();
    } finally {
      await page.goto('about:blank');
      await second.remove();
    }
  });
});

test('an alert silence is audited, and its audit entries reach syslog after an outage', async ({ page }) => {
  const server = await rsyslog();
  try {
    await signIn(page);
    await page.goto('/settings/audit-forwarding');
    await page.getByRole('button', { name: 'Set up…' }).click();
    await page.getByLabel('Host', { exact: true }).fill('127.0.0.1');
    await page.getByLabel('TCP port').fill(String(server.port));
    await page.getByLabel('Use TLS').uncheck();
    await page.getByRole('button', { name: 'Test' }).click();
    await expect(page.getByText('The syslog server received two test messages.')).toBeVisible();
    await server.kill();
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText(/Entries waiting: 1/)).toBeVisible();

    await page.goto('/alerts/silences');
    await page.getByRole('button', { name: 'Add silence' }).click();
    await page.getByLabel('Reason').fill('Power work');
    await page.getByRole('button', { name: 'Start silence' }).click();
    await page
      .getByRole('row', { name: /Power work.*active/ })
      .getByRole('button', { name: 'End silence' })
      .click();
    await page.getByRole('dialog').getByRole('button', { name: 'End silence' }).click();
    await expect(page.getByRole('row', { name: /Power work.*ended/ })).toBeVisible();

    await server.start();
    const actions = () => server.messages().map(({ msgid }) => msgid);
    await expect
      .poll(actions, { timeout: 30_000 })
      .toEqual([
        'audit-forwarding.test',
        'audit-forwarding.test',
        'audit-forwarding.update',
        'alert-silence.create',
        'alert-silence.end',
      ]);
    expect(
      await (await page.request.get('/api/downloadMonitoringFile?file=deck-rules.yml')).text(),
    ).toContain('DolphinDBNodeDown');
  } finally {
    await server.close();
  }
});

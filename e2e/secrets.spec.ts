// @needs hosts=2
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { databaseFiles } from '@/lib/testing/test-database';
import { leaderSite, wholeCluster } from './faults/cluster.ts';
import { found, needlesOf } from './faults/needles.ts';
import { record } from './faults/record.ts';
import { resume, viewOf } from './faults/runs.ts';
import { beginWatch, endWatch, filesWithSecrets } from './faults/watch-hosts.ts';
import { Client } from './support/client.ts';
import { hosts, onEveryHost, onHost, sandbox } from './support/hosts.ts';
import { fillSignIn, runEnds, showOwnRun, signInByForm, startRun } from './support/pages.ts';
import { expect, test } from './support/test.ts';

/** Every secret entered during the browser test, correct or not. Each is unique and too long to appear by chance. */
const secrets = {
  'SSH password': 'Planted&ssh-4f81"Quartz',
  'wrong SSH password': 'Planted-wrong-ssh-77c2Basalt',
  'sudo password': 'Planted-sudo-9d3eGranite',
  'wrong sudo password': 'Planted-wrong-sudo-1b6aSlate',
  passphrase: 'Planted-phrase-52ccMarble',
  'console password': 'Planted-ddb-e07Flint',
  'wrong console password': 'Planted-wrong-console-c4a8Agate',
  'Deck password': 'Planted-deck-a61bOnyx-9',
  'wrong Deck password': 'Planted-wrong-deck-30ffJade-9',
};
const owner = { username: 'owner', password: secrets['Deck password'] };
const [first, second] = hosts as [string, string];

test.use({
  scenario: {
    users: [{ ...owner, role: 'administrator' as const }],
    package: 'upload',
    licence: 'enterprise',
  },
});

/**
 * Sets up a key with a passphrase for ddb on the first host, where sudo needs a password, and a different root
 * password on the second. Returns the private key.
 */
async function plant(): Promise<string> {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-key-'));
  const file = path.join(dir, 'key');
  try {
    execFileSync('ssh-keygen', [
      '-q',
      '-t',
      'ed25519',
      '-N',
      secrets.passphrase,
      '-C',
      'planted',
      '-f',
      file,
    ]);
    const publicKey = readFileSync(`${file}.pub`, 'utf8').trim();
    await onHost(first, `echo '${publicKey}' >> $(getent passwd ddb | cut -d: -f6)/.ssh/authorized_keys`);
    await onHost(
      first,
      `cp -p /etc/sudoers.d/ddb /root/sudoers; echo 'ddb ALL=(ALL) ALL' > /etc/sudoers.d/ddb`,
    );
    await onHost(first, `echo 'ddb:${secrets['sudo password']}' | chpasswd`);
    await onHost(second, `echo 'root:${secrets['SSH password']}' | chpasswd`);
    return readFileSync(file, 'utf8');
  } finally {
    rmSync(dir, { recursive: true });
  }
}

async function unplant(): Promise<void> {
  await onEveryHost(`rm -f /run/watch/on; sed -i '/ planted$/d' /home/*/.ssh/authorized_keys 2>/dev/null
if [ -e /root/sudoers ]; then mv /root/sudoers /etc/sudoers.d/ddb; fi
echo 'root:${sandbox('ROOT_PASSWORD')}' | chpasswd; echo 'ddb:${sandbox('DDB_PASSWORD')}' | chpasswd`);
}

type Fields = Record<string, string>;

async function fillCredential(page: Page, fields: Fields): Promise<void> {
  const dialog = page.getByRole('dialog');
  for (const [label, value] of Object.entries(fields)) {
    const field = dialog.getByLabel(label, { exact: true });
    if (label === 'Authentication' || label === 'Root access') await field.selectOption({ label: value });
    else await field.fill(value);
  }
}

async function addHosts(page: Page, addresses: string, credential: Fields): Promise<void> {
  await page.goto('/hosts');
  await page.getByRole('button', { name: 'Add hosts' }).first().click();
  const more = page.getByRole('button', { name: 'New credential' });
  await page.getByLabel('Addresses').waitFor();
  if (await more.isVisible()) await more.click();
  await page.getByText('More options').click();
  await fillCredential(page, credential);
  await page.getByLabel('Addresses').fill(addresses);
  await page.getByRole('button', { name: /fetch host keys/ }).click();
  await page.getByRole('button', { name: /accept and check/ }).click();
  await expect(page.getByText('Host keys pinned, hosts checked.')).toBeVisible();
}

async function replaceCredential(
  page: Page,
  name: string,
  fields: Fields,
  told = 'Credential saved.',
): Promise<void> {
  await page.goto('/hosts');
  await page.getByRole('row', { name }).getByRole('button', { name: 'Replace' }).click();
  await fillCredential(page, fields);
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByText(told).last()).toBeVisible();
}

async function draft(page: Page): Promise<string> {
  await page.goto('/clusters/new');
  await page.getByLabel('Cluster name').fill('market-data');
  for (const address of hosts) await page.getByRole('checkbox', { name: address }).check();
  await page.getByRole('button', { name: /Create draft/ }).click();
  await page.waitForURL('**/download');
  const id = page.url().split('/').at(-2) as string;
  await page.goto(`/clusters/new/${id}/licence`);
  await page
    .getByRole('row', { name: 'Deck Sandbox Enterprise' })
    .getByRole('button', { name: 'Use this' })
    .click();
  await expect(page.getByText('chosen', { exact: true })).toBeVisible();
  await page.goto(`/clusters/new/${id}/start`);
  await page.getByLabel('New password for admin').waitFor();
  await page.getByText('Account settings').click();
  await page.getByLabel('Password', { exact: true }).fill(secrets['console password']);
  await page.getByRole('button', { name: 'Save account' }).click();
  await expect(page.getByText('Account saved.')).toBeVisible();
  return id;
}

/** Tries to save a password that the cluster rejects. */
async function mistypeConsolePassword(page: Page, clusterId: string): Promise<void> {
  await page.goto(`/clusters/${clusterId}/accounts`);
  const panel = page
    .locator('section')
    .filter({ has: page.getByRole('heading', { name: 'Account that Deck uses' }) });
  const password = panel.getByLabel('Password');
  const save = panel.getByRole('button', { name: 'Save account' });
  // What is typed before the page's own code runs is lost.
  await expect.poll(() => save.evaluate((each) => Object.keys(each).join())).toContain('__reactProps');
  await password.fill(secrets['wrong console password']);
  await save.click();
  await expect(panel.getByText('DDB-AUTH')).toBeVisible();
  await password.clear();
}

const filesBelow = (dir: string): string[] =>
  readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));

test('entered secrets appear in no file, log, response, page or process list', async ({
  page,
  deck,
  allowConsole,
}) => {
  allowConsole(/Failed to load resource/);
  const privateKey = await plant();
  try {
    const needles = needlesOf({ ...secrets, 'private key': privateKey });
    const control = { begin: 'Watched-command-line-begin', end: 'Watched-command-line-end' };
    await beginWatch([...needles, ...needlesOf(control)]);
    // This command runs until its host's watcher has recorded it.
    const watched = (word: string) =>
      onEveryHost(`until grep -q ${word} /run/watch/hits; do sleep 0.2; done`);
    await watched(control.begin);
    const answers = record(page);
    const shown: { url: string; body: Buffer }[] = [];
    const keepPage = async () => {
      shown.push({ url: `${page.url()} as shown`, body: Buffer.from(await page.content()) });
    };

    await page.goto('/sign-in');
    await fillSignIn(page, { ...owner, password: secrets['wrong Deck password'] });
    await expect(page.getByRole('alert').first()).toBeVisible();
    await keepPage();
    await signInByForm(page, owner);

    const ddb = {
      'Credential name': 'planted key',
      Login: 'ddb',
      Authentication: 'Private key',
      'Private key': privateKey,
    };
    const phrase = {
      'Passphrase, if the key has one': secrets.passphrase,
      'Root access': 'sudo with password',
    };
    const root = { 'Credential name': 'planted root', Login: 'root', Authentication: 'Password' };
    await addHosts(page, first, { ...ddb, ...phrase, 'sudo password': secrets['wrong sudo password'] });
    await addHosts(page, second, { ...root, Password: secrets['SSH password'] });
    await replaceCredential(
      page,
      'planted root',
      { ...root, Password: secrets['wrong SSH password'] },
      'SSH-AUTH',
    );
    await keepPage();
    await onHost(second, 'usermod -L root');
    await page.goto('/hosts');
    await page.getByRole('button', { name: 'Check all' }).click();
    const refusing = page.getByRole('row').filter({ hasText: second });
    await expect(refusing.getByText('login rejected', { exact: true })).toBeVisible();
    await page.getByRole('link', { name: second }).click();
    await expect(page.getByText('SSH-AUTH')).toBeVisible();
    await keepPage();
    await onHost(second, 'usermod -U root');
    await page.goto('/hosts');
    const paused = page
      .locator('#login')
      .getByRole('status')
      .filter({ hasText: 'rejected the SSH password' });
    await paused.getByRole('button', { name: 'Try again' }).click();
    await expect(paused).toHaveCount(0);
    await page.getByRole('button', { name: 'Check all' }).click();
    await expect(page.getByText(/^(login rejected|unreachable)$/)).toHaveCount(0);

    const clusterId = await draft(page);
    const runId = await startRun(page, clusterId);
    await runEnds(page, 'failed');
    const refused = await viewOf(page, runId);
    expect(refused.error?.code, 'sudo with the wrong password').toMatch(/SUDO|NOT-WRITABLE/);
    await keepPage();
    await replaceCredential(page, 'planted key', {
      ...ddb,
      ...phrase,
      'sudo password': secrets['sudo password'],
    });
    await page.goto(`/runs/${runId}`);
    await resume(page, runId);
    await runEnds(page);
    await wholeCluster(7);
    await keepPage();
    // The deployment has set the password that was entered in the draft.
    (await Client.connect(await leaderSite(), secrets['console password'])).close();

    await mistypeConsolePassword(page, clusterId);
    await keepPage();

    await page.goto(`/clusters/new/${clusterId}/database`);
    await page.getByRole('button', { name: 'Run', exact: true }).first().click();
    await expect(page.getByText(/^done ·/).first()).toBeVisible();
    await keepPage();
    for (const location of [
      '/audit',
      '/settings/users',
      '/settings/monitoring',
      '/runs',
      '/hosts',
      `/clusters/${clusterId}`,
    ]) {
      await page.goto(location);
      await keepPage();
    }
    await page.goto(`/clusters/new/${clusterId}/start`);
    await showOwnRun(page);
    await page.getByRole('button', { name: 'Deploy and start' }).click();
    await page.getByRole('button', { name: 'Dry run' }).click();
    await expect(page.getByText('startController.sh').first()).toBeAttached();
    await keepPage();
    const downloads = [
      `/api/downloadRunLog?runId=${runId}`,
      `/api/listRunLog?runId=${runId}&limit=500`,
      `/api/downloadRunScript?runId=${runId}`,
      `/api/getRun?runId=${runId}`,
      '/api/listRuns',
      '/api/listHosts',
      `/api/downloadDeployScript?clusterId=${clusterId}&until=start`,
    ];
    const got = await Promise.all(
      downloads.map(async (url) => {
        const answer = await page.request.get(url);
        expect(answer.status(), url).toBe(200);
        return { url, body: await answer.body() };
      }),
    );

    await watched(control.end);
    const hits = await endWatch();
    expect(hits.filter((hit) => !hit.includes('Watched-command-line'))).toEqual([]);
    expect(hits, 'the watch sees command lines').not.toEqual([]);
    expect(await filesWithSecrets(), 'files on the hosts').toEqual([]);
    // With PostgreSQL, this puts its rows into the data directory.
    await databaseFiles(deck.database);
    const running = filesBelow(deck.dataDir).map((file) => ({ url: file, body: readFileSync(file) }));
    await page.goto('about:blank');
    await deck.stop();
    const files = filesBelow(deck.dataDir).map((file) => ({ url: file, body: readFileSync(file) }));
    const log = { url: 'output of the server', body: Buffer.from(deck.log()) };
    const everything = [...(await answers()), ...shown, ...got, ...running, ...files, log];

    // Verify the search itself with a value that must be found.
    const sure = needlesOf({ name: 'market-data' }).slice(0, 1);
    const locations = everything.flatMap(({ url, body }) => found(sure, url, body));
    for (const location of ['deck.db', '/downloadRunScript', 'as shown', '/api/listRuns']) {
      expect(
        locations.some((each) => each.includes(location)),
        `market-data in ${location}`,
      ).toBe(true);
    }
    expect(everything.flatMap(({ url, body }) => found(needles, url, body))).toEqual([]);

    const key = readFileSync(path.join(deck.dataDir, 'key'), 'utf8').trim();
    const raw = Buffer.from(key, 'base64');
    const keyForms = [key, raw.toString('hex')].map((text) => ({
      secret: 'sealing key',
      form: 'text',
      bytes: Buffer.from(text),
    }));
    keyForms.push({ secret: 'sealing key', form: 'raw', bytes: raw });
    const holders = everything
      .filter(({ url, body }) => found(keyForms, url, body).length > 0)
      .map(({ url }) => url);
    expect([...new Set(holders)]).toEqual([path.join(deck.dataDir, 'key')]);

    const mode = (file: string) => statSync(file).mode & 0o777;
    expect(mode(deck.dataDir)).toBe(0o700);
    const open = files.map(({ url }) => url).filter((file) => (mode(file) & 0o077) !== 0);
    expect(open, 'files that others may read').toEqual([]);
  } finally {
    await unplant();
  }
});

import { copyFileSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import type { Page, TestInfo } from '@playwright/test';
import { fault, hashesOf, hosts, onEveryHost, onHost, sandbox } from './support/hosts.ts';
import { addingPackage } from './support/packages.ts';
import { beginShown, runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { expect, test } from './support/test.ts';

const [first = '', second = '', third = ''] = hosts;

interface Credential {
  name: string;
  login: string;
  password: string;
}

/** Adds hosts with a new credential and accepts their keys. Returns the first host's table row. */
async function addWith(page: Page, addresses: string, credential: Credential) {
  await page.goto('/hosts');
  await page.getByRole('button', { name: 'Add hosts' }).first().click();
  const dialog = page.getByRole('dialog', { name: 'Add hosts' });
  const another = dialog.getByRole('button', { name: 'New credential' });
  await another.or(dialog.getByLabel('Login', { exact: true })).waitFor();
  if (await another.isVisible()) await another.click();
  await dialog.getByLabel('Addresses').fill(addresses);
  await dialog.getByText('More options').click();
  await dialog.getByLabel('Credential name').fill(credential.name);
  await dialog.getByLabel('Login', { exact: true }).fill(credential.login);
  await dialog.getByLabel('Password', { exact: true }).fill(credential.password);
  await dialog.getByRole('button', { name: 'Add and fetch host keys' }).click();
  await page.getByRole('button', { name: /accept and check/ }).click();
  await expect(page.getByRole('dialog', { name: 'Compare host keys' })).toBeHidden();
  return page
    .getByRole('row')
    .filter({ has: page.getByRole('link', { name: addresses.split(/[\s,[]/)[0] }) });
}

interface Facts {
  cores: number;
  kernel: string;
  arch: string;
  os: { name: string };
  memory: { totalBytes: number };
  openFiles: { soft: number | null };
  mounts: { path: string; sizeBytes: number }[];
  listening: { port: number }[];
  user: { name: string; home: string };
  root?: { state: string };
}

async function hostRows(page: Page): Promise<
  {
    address: string;
    facts?: Facts;
    findings: { rule: string; fix?: string }[];
    lastError?: { code: string };
  }[]
> {
  return (await page.request.get('/api/listHosts')).json();
}

test.use({ shared: true });

test.describe('packages', () => {
  const name = () => `DolphinDB_Linux64_V${sandbox('VERSION')}.zip`;

  function spoiled(info: TestInfo): [string, RegExp][] {
    const text = info.outputPath(name());
    writeFileSync(text, 'this is no zip, whatever its name says\n');
    const windows = info.outputPath('DolphinDB_Win64_V2.00.11.3.zip');
    copyFileSync(text, windows);
    const cut = info.outputPath(name().replace('2.00.11.3', '2.00.11.9'));
    copyFileSync(`${sandbox('PACKAGES')}/${name()}`, cut);
    truncateSync(cut, 60_000);
    return [
      [text, /PACKAGE-NOT-ZIP/],
      [windows, /PACKAGE-WINDOWS/],
      [cut, /PACKAGE-DAMAGED/],
    ];
  }

  test('an upload that is not a DolphinDB package for Linux is rejected with the reason and not stored', async ({
    page,
    deck,
    allowConsole,
  }, info) => {
    allowConsole(/422/);
    await signIn(page);
    await addingPackage(page);
    for (const [file, code] of spoiled(info)) {
      await page.getByLabel('Upload a zip').setInputFiles(file);
      await expect(page.getByRole('alert').filter({ hasText: code })).toBeVisible();
    }
    await expect(page.getByText('No packages yet')).toBeVisible();
    await page.reload();
    await expect(page.getByText('No packages yet')).toBeVisible();
    expect(readdirSync(`${deck.dataDir}/packages`)).toEqual([]);
  });
});

test('hosts are added by range and removed; an invalid range is rejected; a wrong password is reported, not retried', async ({
  page,
}) => {
  await signIn(page);
  await addWith(page, `10.0.0.[80-81]`, {
    name: 'root',
    login: 'root',
    password: sandbox('ROOT_PASSWORD'),
  });
  await expect(page.getByText(/^ready/)).toHaveCount(2);
  await page.getByRole('button', { name: 'Add hosts' }).first().click();
  const dialog = page.getByRole('dialog', { name: 'Add hosts' });
  await test.step('an invalid folded field shows itself', async () => {
    const port = dialog.getByLabel('SSH port');
    await dialog.getByLabel('Addresses').fill(first);
    await dialog.getByText('More options').click();
    await port.fill('0');
    await dialog.getByText('More options').click();
    await expect(port).toBeHidden();
    await dialog.getByRole('button', { name: 'Add and fetch host keys' }).click();
    await expect(port).toBeFocused();
    await port.fill('22');
  });
  for (const [typed, message] of [
    ['10.0.0.[82-80]', /from low to high/],
    ['10.0.0.80', /Already on the Hosts page/],
  ] as const) {
    await dialog.getByLabel('Addresses').fill(typed);
    await dialog.getByRole('button', { name: 'Add and fetch host keys' }).click();
    await expect(dialog.getByLabel('Addresses')).toHaveAccessibleDescription(message);
  }
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  const row = page.getByRole('row').filter({ hasText: second });
  await row.getByRole('button', { name: 'Remove' }).click();
  await page.getByRole('dialog', { name: 'Remove host' }).getByRole('button', { name: 'Remove' }).click();
  await expect(row).toHaveCount(0);
  expect((await hostRows(page)).map((host) => host.address)).toEqual([first]);

  const attempts = () =>
    onHost(second, `journalctl -u ssh* --no-pager 2>/dev/null | grep -c 'Failed password for ops' || true`);
  const before = Number(await attempts());
  const refused = await addWith(page, second, { name: 'wrong', login: 'ops', password: 'not-the-password' });
  await expect(refused.getByText('login rejected', { exact: true })).toBeVisible();
  await refused.getByRole('link', { name: second }).click();
  const told = page.getByRole('alert').filter({ hasText: 'SSH-AUTH' });
  await expect(told).toContainText(`${second} rejected the login of user ops.`);
  await expect(told).toContainText('Check the user name and the password or key.');
  expect(Number(await attempts()) - before).toBe(1);
  expect(await page.content()).not.toContain('not-the-password');
});

test.describe('with one host and an operator', () => {
  const operator = { username: 'otto', password: 'operating-is-fun', role: 'operator' } as const;
  test.use({ scenario: { hosts: [first], users: [operator] } });

  test('an operator cannot use a credential outside its allowed addresses, which an administrator can extend', async ({
    page,
  }) => {
    await signIn(page, operator);
    await page.goto('/hosts');
    await page.getByRole('button', { name: 'Add hosts' }).click();
    const dialog = page.getByRole('dialog', { name: 'Add hosts' });
    await dialog.getByLabel('Addresses').fill(second);
    await expect(dialog.getByText(`The credential sandbox root is not allowed for ${second}.`)).toBeVisible();
    await dialog.getByRole('button', { name: 'Add and fetch host keys' }).click();
    await expect(dialog.getByText('CREDENTIAL-ADDRESS')).toBeVisible();
    await page.keyboard.press('Escape');
    const row = await addWith(page, second, {
      name: 'of otto',
      login: 'ops',
      password: sandbox('OPS_PASSWORD'),
    });
    await expect(row.getByText(/^(ready|\d+ to fix)/)).toBeVisible();

    await row.getByRole('link', { name: second }).click();
    await page.getByRole('button', { name: 'Edit', exact: true }).click();
    const edit = page.getByRole('dialog', { name: 'Edit host' });
    await edit.getByLabel('Address for nodes').fill('10.30.0.11');
    await edit.getByRole('button', { name: 'Save' }).click();
    await expect(edit).toBeHidden();
    await page.goto('/hosts');
    await expect(row).toContainText('Nodes: 10.30.0.11');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.waitForURL('**/sign-in*');

    await signIn(page);
    await page.goto('/hosts#credentials');
    const credentials = page.getByRole('region', { name: 'Credentials' });
    await credentials.getByRole('button', { name: 'of otto' }).click();
    await expect(credentials.getByRole('row').filter({ hasText: /Entered by\s*otto/ })).toContainText(second);
    const login = page
      .getByRole('row')
      .filter({ has: page.getByRole('link', { name: first }) })
      .getByRole('button', { name: 'root' });
    const shared = page.getByRole('dialog', { name: `Login of ${first}` });
    await login.click();
    await expect(shared).toContainText('sandbox root');
    await shared.getByRole('button', { name: 'Addresses' }).click();
    await shared.getByRole('textbox', { name: 'Allowed addresses' }).fill('10.0.0.[80-82]');
    await shared.getByRole('button', { name: 'Save' }).click();
    await expect(shared).toBeHidden();
    await login.click();
    await expect(shared).toContainText('10.0.0.[80-82]');
  });
});

test.describe('with three hosts', () => {
  test.use({ scenario: { hosts: true } });

  test('host details are accurate, a firewall between hosts is detected, and hosts download a package themselves', async ({
    page,
  }) => {
    await signIn(page);
    await test.step('the details shown match the host', async () => {
      const host = (await hostRows(page)).find((row) => row.address === first);
      const [kernel, cores, memory, name, disk, ports] = await Promise.all([
        onHost(first, 'uname -rm'),
        onHost(first, 'nproc'),
        onHost(first, `awk '/^MemTotal/ {print $2}' /proc/meminfo`),
        onHost(first, '. /etc/os-release; echo "$PRETTY_NAME"'),
        onHost(first, `df -B1 --output=size / | tail -1`),
        onHost(first, `ss -Hltn | awk '{print $4}' | sed 's/.*://' | sort -un | tr '\\n' ' '`),
      ]);
      const facts = host?.facts as Facts;
      expect(`${facts.kernel} ${facts.arch}`).toBe(kernel);
      expect(facts.cores).toBe(Number(cores));
      expect(facts.memory.totalBytes).toBe(Number(memory) * 1024);
      expect(facts.os.name).toBe(name);
      expect(facts.mounts.find((mount) => mount.path === '/')?.sizeBytes).toBe(Number(disk));
      expect([...new Set(facts.listening.map((entry) => entry.port))].sort((a, b) => a - b)).toEqual(
        ports.trim().split(' ').map(Number),
      );
      await page.goto('/hosts');
      await page.getByRole('link', { name: first }).click();
      const panel = page
        .locator('section')
        .filter({ has: page.getByRole('heading', { name: 'Host details' }) });
      await expect(panel.locator('header time')).toBeVisible();
      await expect(panel.getByText(kernel)).toBeVisible();
      await expect(panel.getByText(name)).toBeVisible();
      await panel.locator('summary', { hasText: 'Listening ports' }).click();
      const listening = page.getByRole('region', { name: 'Listening ports' });
      await expect(listening.getByRole('cell', { name: '22', exact: true }).first()).toBeVisible();
    });

    await test.step('a firewall between the hosts is detected, and the blocked host and port are reported', async () => {
      await fault(third, 'firewall', '8802');
      await page.goto('/hosts');
      await page.getByRole('button', { name: 'Check clocks and ports' }).click();
      await page.getByRole('textbox', { name: 'Ports' }).fill('8800-8803');
      await page.getByRole('button', { name: 'Run the check' }).click();
      await expect(page.getByText('Successful connections: 22 of 24.')).toBeVisible();
      await expect(
        page
          .getByRole('dialog')
          .getByText(/10\.0\.0\.82.*8802|8802.*10\.0\.0\.82/)
          .first(),
      ).toBeVisible();
      await fault(third, 'unfirewall', '8802');
      await until('no listener is left behind', async () =>
        (await onEveryHost(`ss -Hltn | grep -c ':880[0-9] ' || true`)).every((count) => count === '0'),
      );
    });

    await test.step('the hosts download a version from the base URL in Administration', async () => {
      await page.goto('/settings/general');
      await page.getByRole('button', { name: 'Edit…' }).first().click();
      await page.getByLabel('Base address').fill(sandbox('DOWNLOADS'));
      const form = page.locator('form').filter({ has: page.getByLabel('Base address') });
      await form.getByRole('button', { name: 'Save' }).click();
      await expect(page.getByText('Saved.')).toBeVisible();
      await page.goto('/clusters/new');
      await page.getByLabel('Cluster name').fill('by-download');
      for (const address of hosts) await page.getByRole('checkbox', { name: address }).check();
      await page.getByRole('button', { name: 'Create draft and continue' }).click();
      await page.waitForURL('**/download');
      await page.getByLabel('Version', { exact: true }).fill(sandbox('VERSION'));
      await page.getByRole('button', { name: 'Add version' }).click();
      await expect(page.getByLabel('Version to deploy')).toContainText('downloaded by hosts');
      await beginShown(page, 'Distribute and unpack now');
      await runEnds(page);
      const found = await Promise.all(
        hosts.map((host) => hashesOf(host, ['/opt/dolphindb/server/dolphindb'])),
      );
      expect(new Set(found.flat()).size).toBe(1);
    });
  });
});

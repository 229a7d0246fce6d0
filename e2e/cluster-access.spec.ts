// @needs hosts=1
import { runningCluster } from './support/arrange.ts';
import { signIn, signInByForm } from './support/pages.ts';
import { expect, test } from './support/test.ts';

test.use({ scenario: runningCluster });

const desk = { username: 'desk', password: 'one-cluster-only' };

test('a user of one cluster sees no other, and queries it with their own DolphinDB account', async ({
  page,
  browser,
  deck,
  arranged,
}) => {
  const cluster = `/clusters/${arranged.clusterId}`;
  const context = await browser.newContext({ baseURL: deck.url });
  const limited = await context.newPage();
  const warning = page.getByText(
    'an operator runs on the Data → Query page uses the DolphinDB administrator account',
  );
  let hidden = '';

  await test.step('an administrator adds a second cluster, and a user who operates only the first', async () => {
    await signIn(page);
    await page.goto('/clusters/new');
    await page.getByLabel('Name').fill('derivatives');
    for (const host of await page.getByRole('main').getByRole('checkbox').all()) await host.check();
    await page.getByLabel('Name').press('Enter');
    await page.waitForURL('**/download');
    hidden = `/clusters/${page.url().split('/').at(-2)}`;
    await page.goto(page.url().replace(/download$/, 'start'));
    await page.getByText('Account settings').click();
    await page.getByLabel('Run queries with').selectOption('own');
    await expect(page.getByText('Saved.')).toBeVisible();
    await page.reload();
    await expect(page.getByLabel('Run queries with')).toHaveValue('own');
    await page.goto('/settings/users');
    await page.getByRole('button', { name: 'Add user' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('User name').fill(desk.username);
    await dialog.getByLabel('Role').selectOption({ label: 'Selected clusters only' });
    await dialog.getByLabel('market-data').selectOption({ label: 'Operator' });
    await dialog.getByLabel('Password', { exact: true }).fill(desk.password);
    await dialog.getByRole('button', { name: 'Add user' }).click();
    await expect(page.getByText('market-data: Operator')).toBeVisible();
  });

  await test.step('no page names the other cluster, and its URL returns 404', async () => {
    await signInByForm(limited, desk);
    const pages = ['clusters', 'hosts', 'packages', 'runs', 'alerts', 'audit', 'settings/account'];
    for (const address of [...pages.map((name) => `/${name}`), cluster, `${cluster}/config/setup`]) {
      await limited.goto(address);
      await expect(limited).toHaveURL(address);
      await expect(limited.getByText('Roles per cluster')).toBeVisible();
      expect(await limited.content(), address).not.toContain('derivatives');
    }
    await limited.goto('/hosts');
    await expect(limited.getByRole('heading', { name: 'Credentials' })).toHaveCount(0);
    for (const address of [hidden, '/clusters/missing'])
      expect((await limited.goto(address))?.status()).toBe(404);
  });

  await test.step('the user can review an operation on their cluster, but not remove the cluster', async () => {
    await limited.goto(cluster);
    await limited.getByText('Actions', { exact: true }).first().click();
    await expect(limited.getByRole('menuitem', { name: /^Remove/ })).toHaveCount(0);
    await limited
      .getByRole('menuitem', { name: /^Rolling restart/ })
      .first()
      .click();
    await expect(limited.getByRole('dialog')).toContainText('datanode1');
  });

  await test.step('operators need their own DolphinDB accounts by default, and sharing Deck’s brings a warning', async () => {
    await page.goto(`${cluster}/accounts`);
    await page.getByRole('button', { name: 'Add account…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('eve');
    await dialog.getByLabel('Password', { exact: true }).fill('Garnet-4711');
    await dialog.getByRole('button', { name: 'Add account' }).click();
    await expect(dialog).toBeHidden();
    const account = page.getByLabel('Run queries with');
    for (const [from, to, warnings] of [
      ['operators', 'shared', 1],
      ['shared', 'operators', 0],
    ] as const) {
      await page.goto(`${cluster}/accounts`);
      await page.locator('summary', { hasText: 'Query access' }).click();
      await expect(account).toHaveValue(from);
      await account.selectOption(to);
      await page.locator('form').filter({ has: account }).getByRole('button', { name: 'Save' }).click();
      await expect(page.getByText('Saved.')).toBeVisible();
      await page.goto('/settings/users');
      await expect(page.getByText('market-data: Operator')).toBeVisible();
      await expect(warning).toHaveCount(warnings);
    }
  });

  await test.step('the Query page asks for an account and runs scripts as that account', async () => {
    await limited.goto(`${cluster}/query`);
    await limited.getByLabel('DolphinDB account').fill('eve');
    await limited.getByLabel('DolphinDB password').fill('mistyped');
    await limited.getByRole('button', { name: 'Log in' }).click();
    await expect(limited.getByText('The cluster rejected the login of eve.')).toBeVisible();
    await limited.getByLabel('DolphinDB password').fill('Garnet-4711');
    await limited.getByRole('button', { name: 'Log in' }).click();
    await expect(limited.getByText('Your scripts run as eve.')).toBeVisible();
    await limited.locator('.cm-content').fill('getCurrentSessionAndUser()');
    await limited.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(limited.getByRole('cell', { name: 'eve', exact: true })).toBeVisible();
  });

  await test.step('the user no longer sees the cluster once their role is removed', async () => {
    await page
      .getByRole('row')
      .filter({ hasText: desk.username })
      .getByRole('button', { name: 'Cluster roles…' })
      .click();
    await page.getByRole('dialog').getByLabel('market-data').selectOption({ label: 'No access' });
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText('No access to any cluster')).toBeVisible();
    expect((await limited.goto(cluster))?.status()).toBe(404);
    await limited.goto('/clusters');
    await expect(limited.getByText('Ask an administrator to give you access')).toBeVisible();
  });

  await context.close();
});

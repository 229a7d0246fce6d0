// @needs hosts=1
import { administrator } from './support/arrange.ts';
import { fillSignIn, signInByForm } from './support/pages.ts';
import { changingButtons } from './support/rows.ts';
import { act } from './support/surface.ts';
import { expect, test } from './support/test.ts';

// app/access.int.test.ts verifies who may call each route and action. This file calls one of each on the built
// server.

const viewer = { username: 'vera', password: 'viewing-is-enough', role: 'viewer' } as const;
const operator = { username: 'otto', password: 'operating-is-fun', role: 'operator' } as const;

const route = { method: 'POST', address: '/api/checkDrift' };

test.use({ scenario: { users: [viewer, operator] } });

test('guests, cross-origin requests and viewers are restricted, and an ended session redirects to sign-in', async ({
  page,
  deck,
  playwright,
  browser,
  watch,
  allowConsole,
}) => {
  // A page's streams close when its session ends.
  allowConsole(/401/);

  await test.step('a guest is redirected from pages to sign-in, and is rejected by a route and an action', async () => {
    const guest = await playwright.request.newContext({ baseURL: deck.url });
    const { method, address } = route;
    expect((await guest.fetch(address, { method, data: {} })).status()).toBe(401);
    expect((await guest.get('/metrics?token=guessed')).status()).toBe(401);
    expect(await act(guest, deck.url, 'updateUser')).toContain('"AUTH-REQUIRED"');
    for (const location of [
      'clusters',
      'hosts',
      'packages',
      'runs',
      'alerts',
      'audit',
      'settings/account',
      'clusters/new',
    ])
      expect(new URL((await guest.get(`/${location}`)).url()).pathname, location).toBe('/sign-in');
    await guest.dispose();
  });

  await test.step('cross-origin requests to a route and an action get 403, even with an administrator’s session', async () => {
    await signInByForm(page);
    const { method, address } = route;
    for (const [where, how, headers] of [
      [address, method, {}],
      ['/sign-in', 'POST', { 'next-action': 'any' }],
    ] as const) {
      const asked = {
        method: how,
        headers: { ...headers, origin: 'https://elsewhere.example' },
        data: '[{}]',
      };
      const answer = await page.request.fetch(where, asked);
      expect(answer.status()).toBe(403);
      expect((await answer.json()).error.code).toBe('FOREIGN-PAGE');
    }
  });

  const context = await browser.newContext({ baseURL: deck.url });
  const other = await context.newPage();
  watch(other);

  await test.step('a viewer sees no buttons that make changes', async () => {
    await signInByForm(other, viewer);
    const settings = ['/settings/monitoring', '/settings/general', '/settings/account'];
    const neutral = /^(Copy|Filter|Reveal|Change password)$/;
    for (const address of ['/clusters', '/hosts', '/packages', '/runs', '/alerts', '/audit', ...settings]) {
      await other.goto(address);
      await expect(other.getByRole('main').getByRole('heading', { level: 1 })).toBeVisible();
      const buttons = await changingButtons(other);
      expect(
        buttons.filter((text) => !neutral.test(text)),
        address,
      ).toEqual([]);
      await expect(other.getByRole('link', { name: 'Deploy a cluster' })).toHaveCount(0);
    }
  });

  await test.step('a viewer changes their own password, and only the new one works afterwards', async () => {
    await other.getByLabel('Current password').fill(viewer.password);
    await other.getByLabel('New password').fill('viewing-was-not-enough');
    await expect(other.getByLabel('New password')).toHaveAttribute('type', 'password');
    await other.getByRole('button', { name: 'Reveal' }).click();
    await expect(other.getByLabel('New password')).toHaveAttribute('type', 'text');
    await other.getByRole('button', { name: 'Change password' }).click();
    await other.waitForURL('**/sign-in*');
    await fillSignIn(other, viewer);
    await expect(other.getByRole('alert').getByText('SIGN-IN-REFUSED')).toBeVisible();
    await signInByForm(other, { ...viewer, password: 'viewing-was-not-enough' });
  });

  await test.step('signing out ends the session on the server, not only in the browser', async () => {
    const thief = await playwright.request.newContext({ storageState: await context.storageState() });
    expect((await thief.get(`${deck.url}/api/listHosts`)).status()).toBe(200);
    // The page claims the tab when it is hydrated.
    await other.evaluate(() => sessionStorage.clear());
    await other.reload();
    await other.waitForFunction(() => sessionStorage.length > 0);
    await other.evaluate(() => sessionStorage.setItem('deck-query:any', 'a script'));
    await other.getByRole('button', { name: 'Sign out' }).click();
    await expect(other).toHaveURL(/\/sign-in\b/);
    expect(await other.evaluate(() => sessionStorage.getItem('deck-query:any'))).toBeNull();
    expect((await thief.get(`${deck.url}/api/listHosts`)).status()).toBe(401);
    await thief.dispose();
  });

  await test.step('a disabled user is signed out at once, and returns to the same page on signing in once re-enabled', async () => {
    await signInByForm(other, operator);
    await other.goto('/hosts');
    await page.goto('/settings/users');
    const name = page.getByRole('cell', { name: administrator.username, exact: true });
    const self = page.getByRole('row').filter({ has: name });
    await expect(self.getByRole('button', { name: 'New password' })).toBeVisible();
    await expect(self.getByRole('button', { name: 'Change role…' })).toHaveCount(0);
    await expect(self.getByRole('button', { name: 'Disable' })).toHaveCount(0);
    const row = page.getByRole('row').filter({ hasText: operator.username });
    await row.getByRole('button', { name: 'Disable' }).click();
    await expect(row.getByText('disabled', { exact: true })).toBeVisible();
    await expect(other).toHaveURL(/\/sign-in\?back=%2Fhosts$/);
    await fillSignIn(other, operator);
    await expect(other.getByRole('alert').getByText('SIGN-IN-REFUSED')).toBeVisible();
    await row.getByRole('button', { name: 'Enable' }).click();
    await expect(row.getByText('disabled', { exact: true })).toBeHidden();
    await fillSignIn(other, operator);
    await other.waitForURL('**/hosts');
  });

  await test.step('a role changes only when it is saved', async () => {
    const row = page.getByRole('row').filter({ hasText: operator.username });
    const dialog = page.getByRole('dialog', { name: `Change the role of ${operator.username}` });
    const choose = async () => {
      await row.getByRole('button', { name: 'Change role…' }).click();
      await expect(dialog.getByRole('combobox')).toHaveValue('operator');
      await dialog.getByRole('combobox').selectOption('viewer');
    };
    await choose();
    await dialog.getByRole('button', { name: 'Close' }).click();
    await choose();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect(row).toContainText('Viewer');
  });

  await test.step('a dialog that was opened earlier shows the newer role, and keeps its input', async () => {
    const row = page.getByRole('row').filter({ hasText: operator.username });
    const dialog = page.getByRole('dialog', { name: `Change the role of ${operator.username}` });
    await row.getByRole('button', { name: 'Change role…' }).click();
    await dialog.getByRole('combobox').selectOption('administrator');
    const users = async () => (await (await page.request.get('/api/listUsers')).json()).items;
    const otto = async () => (await users()).find(({ username }) => username === operator.username);
    await act(page.request, deck.url, 'updateUser', { userId: (await otto()).id, role: 'operator' });
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect(dialog.getByRole('table')).toContainText(/viewer.*operator/i);
    await expect(dialog.getByRole('combobox')).toHaveValue('administrator');
    expect(await otto()).toMatchObject({ role: 'operator' });
    await dialog.getByRole('button', { name: 'Overwrite with my input' }).click();
    await expect(row).toContainText('Administrator');
  });

  await context.close();
});

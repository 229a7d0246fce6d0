// @needs hosts=1 slapd
import { execFileSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { authenticatorCode } from '@/lib/testing/sign-in/authenticator';
import { startIdentityProvider } from '@/lib/testing/sign-in/oidc-provider';
import { startDirectory } from '@/lib/testing/sign-in/slapd';
import { administrator } from './support/arrange.ts';
import { navigate } from './support/navigate.ts';
import { fillSignIn, signIn, signInByForm } from './support/pages.ts';
import { root } from './support/server.ts';
import { expect, test } from './support/test.ts';

const zhang = { username: '张三', password: 'directory-password' };
const servers: { remove: () => unknown }[] = [];
test.afterAll(() => Promise.all(servers.map((server) => server.remove())));

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function fill(page: Page, fields: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(fields))
    await page.getByLabel(label, { exact: true }).fill(value);
}

/** Sets up the authenticator that the page offers; returns its key. */
async function enrol(page: Page) {
  const key = (await page.getByTestId('authenticator-key').textContent()) ?? '';
  await fill(page, { 'Code from the app': authenticatorCode(key) });
  await press(page, 'Confirm');
  const codes = page.getByRole('list', { name: 'Recovery codes' }).getByRole('listitem');
  await expect(codes).toHaveCount(10);
  if (await page.getByRole('dialog').isVisible()) {
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'Close anyway' })).toBeVisible();
    await expect(codes.first()).toBeVisible();
  }
  await press(page, 'I have saved them');
  return key;
}

test('users sign in through LDAP, OpenID Connect and a second factor, and lose access when they are removed', async ({
  page,
  deck,
  browser,
  watch,
  allowConsole,
}) => {
  allowConsole(/\b401\b/);
  const directory = await startDirectory();
  servers.push(directory);
  const provider = await startIdentityProvider(`${deck.url}/sign-in/oidc/callback`);
  servers.push(provider);
  const person = await directory.addUser(zhang.username, zhang.password);
  const group = await directory.addGroup('dba', [person]);
  provider.accounts.set('u1', { preferred_username: 'olga', groups: ['other'] });
  const other = await (await browser.newContext({ baseURL: deck.url, ignoreHTTPSErrors: true })).newPage();
  watch(other);
  await signIn(page);

  await test.step('the LDAP test reports a missing CA, then finds the groups of a directory user, who can sign in', async () => {
    await page.goto('/hosts');
    await navigate(page, 'Main', 'Administration', 'Sign-in');
    await page.getByRole('link', { name: 'Set up', exact: true }).first().click();
    await fill(page, {
      Servers: directory.startTlsUrl,
      'Bind DN': directory.bindDn,
      'Bind password': directory.bindPassword,
      'User base DN': directory.userBase,
      'User to look up in the test (optional)': zhang.username,
    });
    await press(page, 'Test');
    await expect(page.getByText('Deck does not trust the certificate')).toBeVisible();
    await fill(page, { 'CA certificate': directory.ca });
    await press(page, 'Test');
    await press(page, `Give ${group} a role`);
    await page.getByLabel('Role', { exact: true }).selectOption('operator');
    await press(page, 'Save');
    await expect(page.getByText('Saved.')).toBeVisible();
    await signInByForm(other, zhang);
    await expect(other.getByRole('complementary')).toContainText('张三Operator');
    await press(other, 'Sign out');
    await other.waitForURL('**/sign-in*');
  });

  await test.step('an OpenID Connect user can sign in once their group has a role', async () => {
    await page.goto('/settings/sign-in/oidc');
    await press(page, 'Add group');
    await fill(page, {
      Issuer: provider.issuer,
      'Name on the sign-in page (optional)': 'Bank ID',
      'CA certificate': provider.ca,
      'Client ID': provider.clientId,
      'Client secret': provider.clientSecret,
      Group: 'readers',
    });
    await press(page, 'Test');
    await expect(page.getByText('The test passed')).toBeVisible();
    await press(page, 'Save');
    await expect(page.getByText('Saved.')).toBeVisible();
    await other.goto('/sign-in?back=/runs');
    const atProvider = async () => {
      await other.getByRole('link', { name: 'Sign in with Bank ID' }).click();
      await fill(other, { Account: 'u1' });
      await press(other, 'Allow');
    };
    await atProvider();
    await expect(other.getByText('None of your groups has a role')).toBeVisible();
    provider.accounts.set('u1', { preferred_username: 'olga', groups: ['readers'] });
    await atProvider();
    await other.waitForURL(`${deck.url}/runs`);
    await expect(other.getByRole('complementary')).toContainText('olgaViewer');
    provider.accounts.delete('u1');
    await page.goto('/settings/sign-in');
    await page.getByRole('button', { name: 'Check users now' }).last().click();
    await other.waitForURL('**/sign-in*');
  });

  await test.step('once a second factor is required, a password alone grants no access', async () => {
    await page.goto('/settings/two-factor');
    await press(page, 'Set up…');
    await enrol(page);
    await page.goto('/settings/sign-in');
    await press(page, 'Edit…');
    await page.getByLabel('Two-factor requirement').selectOption('everyone');
    await press(page, 'Save');
    await expect(page.getByText('Saved.')).toBeVisible();
    const firstStep = async () => {
      await other.goto('/sign-in?back=/hosts');
      await fillSignIn(other, zhang);
      await other.waitForURL('**/sign-in/two-factor*');
      for (const address of ['/api/listHosts', '/api/live'])
        expect((await other.request.get(address)).status()).toBe(401);
      expect(new URL((await other.request.get('/settings/account')).url()).pathname).toBe('/sign-in');
    };
    await firstStep();
    const key = await enrol(other);
    await other.waitForURL(`${deck.url}/hosts`);
    await press(other, 'Sign out');
    await other.waitForURL('**/sign-in*');
    await firstStep();
    await fill(other, { Code: 'not a code' });
    await press(other, 'Verify');
    await expect(other.getByText('This recovery code is incorrect')).toBeVisible();
    await fill(other, { Code: authenticatorCode(key, 1) });
    await press(other, 'Verify');
    await other.waitForURL(`${deck.url}/hosts`);
  });

  await test.step('a user who is removed from the directory is signed out of an open page automatically', async () => {
    await directory.delete(person);
    await other.waitForURL('**/sign-in?*');
    await page.goto('/audit');
    await expect(page.getByText('Revoke the access of user 张三')).toBeVisible();
    for (const secret of [directory.bindPassword, provider.clientSecret, zhang.password])
      expect(deck.log()).not.toContain(secret);
  });

  await test.step('the command line resets the second factor of a locked-out administrator', async () => {
    await Promise.all([page.goto('about:blank'), directory.stop()]);
    await deck.stop();
    const command = ['reset-two-factor', administrator.username, '--data', deck.dataDir];
    execFileSync('npm', ['run', '-s', 'deck', '--', ...command], {
      cwd: root,
      env: { ...process.env, ...deck.database },
    });
    await deck.restart();
    await page.goto('/sign-in');
    await fillSignIn(page, administrator);
    await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible();
  });
});

import type { Page } from '@playwright/test';
import { findingsInBothThemes, scrollsSideways } from './support/findings.ts';
import { hosts } from './support/hosts.ts';
import { signIn, signInByForm } from './support/pages.ts';
import { expect, test } from './support/test.ts';
import { open, prefer } from './support/tour.ts';
import { foreign, wordsOf } from './support/words.ts';

/** Presses Tab until the focus is on something with this name; returns how many presses it took. */
async function tabTo(page: Page, name: string | RegExp, max = 40): Promise<number> {
  const seen: string[] = [];
  for (let presses = 1; presses <= max; presses++) {
    await page.keyboard.press('Tab');
    const text = await page.evaluate(() => {
      const { activeElement } = document;
      return activeElement?.getAttribute('aria-label') ?? activeElement?.textContent?.slice(0, 80) ?? '';
    });
    seen.push(text.trim());
    if (typeof name === 'string' ? text.trim() === name : name.test(text.trim())) return presses;
  }
  throw new Error(`no focus on ${name}: ${seen.join(' | ')}`);
}

test.describe('read-only browser tests', () => {
  test.use({ scenario: { hosts: true, package: 'download' }, shared: true });

  const dialogs = [
    ['/hosts', 'Add hosts', 'Add hosts'],
    ['/hosts', `Remove ${hosts[0]}`, 'Remove host'],
    ['/hosts', 'Add credential', undefined],
    ['/hosts', 'root', 'Login of'],
    ['/hosts', 'Check clocks and ports', 'Check clocks and ports'],
    ['/settings/users', 'Add user', 'Add user'],
    ['/settings/users', 'New password', 'New password'],
    ['/packages', 'Add package', 'Add package'],
    ['/packages', 'Remove', 'Remove package'],
    ['/alerts/rules', 'Edit', undefined],
    ['/alerts/channels', 'Add channel', 'Add channel'],
  ] as const;

  test('dialogs have no serious accessibility violations in either theme, close on Escape and restore focus', async ({
    page,
    deck,
  }) => {
    await signIn(page);
    await prefer(page, deck.url, 'en', 'light');
    for (const [address, button, title] of dialogs) {
      if (new URL(page.url()).pathname !== address) await open(page, address);
      const opener = page.getByRole('main').getByRole('button', { name: button, exact: true }).first();
      await opener.focus();
      await page.keyboard.press('Enter');
      const dialog = page.getByRole('dialog', title ? { name: title } : {});
      await expect(dialog).toBeVisible();
      expect(await findingsInBothThemes(page), button).toEqual([]);
      await page.keyboard.press('Tab');
      expect(await page.evaluate(() => document.activeElement?.closest('dialog') !== null)).toBe(true);
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
      await expect(opener).toBeFocused();
    }
  });

  test('the main action of each main page is reachable by keyboard, and the skip link bypasses the navigation', async ({
    page,
  }) => {
    await signIn(page);
    for (const [address, action] of [
      ['/clusters', 'Deploy a cluster'],
      ['/hosts', 'Add hosts'],
      ['/packages', 'Add package'],
      ['/hosts', 'Add credential'],
      ['/alerts/channels', 'Add channel'],
      ['/audit', 'Filter'],
      ['/clusters/new', 'Create draft and continue'],
    ] as const) {
      await open(page, address);
      if (action.startsWith('Create')) {
        await page.getByLabel('Cluster name').fill('by keyboard');
        await page.keyboard.press('Tab');
        await expect(page.getByRole('combobox', { name: 'Environment' })).toBeFocused();
        await page.keyboard.press('Tab');
        await page.keyboard.press('Space');
        await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(1);
        await tabTo(page, action);
        continue;
      }
      await page.keyboard.press('Tab');
      await expect(page.getByRole('link', { name: 'Skip to content' })).toBeFocused();
      await expect(page.getByRole('link', { name: 'Skip to content' })).toBeInViewport();
      await page.keyboard.press('Enter');
      await tabTo(page, action);
      await expect(page.locator('nav :focus')).toHaveCount(0);
    }
  });

  test('the language and theme toggles apply immediately and persist across pages', async ({ page }) => {
    await signInByForm(page);
    const html = page.locator('html');
    await page.getByRole('button', { name: '中文' }).click();
    await expect(html).toHaveAttribute('lang', 'zh-CN');
    await expect(page.getByRole('link', { name: '主机' })).toBeVisible();
    const before = await html.getAttribute('data-theme');
    await page.getByRole('button', { name: '切换深色或浅色' }).click();
    const after = before === 'dark' ? 'light' : 'dark';
    await expect(html).toHaveAttribute('data-theme', after);
    await page.goto('/hosts');
    await expect(page.getByRole('heading', { level: 1, name: '主机' })).toBeVisible();
    await expect(html).toHaveAttribute('data-theme', after);
    await page.getByRole('button', { name: '退出登录' }).click();
    await expect(page.getByRole('heading', { name: '登录' })).toBeVisible();
    await page.getByRole('button', { name: 'English' }).click();
    await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible();
    await expect(html).toHaveAttribute('lang', 'en');
  });

  test('the help link opens the manual in a new tab in the user’s language, and error codes have anchors', async ({
    page,
    deck,
  }) => {
    await signIn(page);
    for (const [locale, name, title] of [
      ['zh', '本页帮助', /^主机/],
      ['en', 'Help for this page', /^Hosts/],
    ] as const) {
      await prefer(page, deck.url, locale, 'light');
      await open(page, '/hosts');
      const [manual] = await Promise.all([
        page.context().waitForEvent('page'),
        page.getByRole('link', { name }).click(),
      ]);
      await expect(manual).toHaveURL(`${deck.url}/manual/hosts`);
      await expect(manual.getByRole('heading', { level: 1 })).toHaveText(title);
      await expect(page).toHaveURL(`${deck.url}/hosts`);
      await manual.close();
    }
    await page.goto('/manual/codes#run-active');
    await expect(page.getByRole('heading', { name: 'RUN-ACTIVE', exact: true })).toBeInViewport();
  });

  test('language and theme default to the browser’s preferences', async ({ browser, deck, watch }) => {
    for (const [locale, colorScheme, lang] of [
      ['zh-CN', 'dark', 'zh-CN'],
      ['en-US', 'light', 'en'],
      ['fr-FR', 'light', 'en'],
    ] as const) {
      const context = await browser.newContext({ baseURL: deck.url, locale, colorScheme });
      const page = await context.newPage();
      watch(page);
      await page.goto('/sign-in');
      await expect(page.locator('html')).toHaveAttribute('lang', lang);
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await context.close();
    }
  });
});

test.describe('before anyone has signed in', () => {
  test.use({ scenario: false, locale: 'zh-CN', shared: true });

  /** Checks a signed-out page in both languages, English last. */
  async function inspect(page: Page, url: string, address: string): Promise<void> {
    for (const locale of ['zh', 'en'] as const) {
      await prefer(page, url, locale, 'dark');
      await page.goto(address);
      await page.getByLabel(locale === 'zh' ? '用户名' : 'User name').waitFor();
      expect((await wordsOf(page)).filter(foreign[locale]), `${address} in ${locale}`).toEqual([]);
      expect(await scrollsSideways(page), `${address} in ${locale}`).toBe(false);
      expect(await findingsInBothThemes(page), `${address} in ${locale}`).toEqual([]);
    }
  }

  test('the set-up page and its validation errors are in Chinese for a Chinese browser', async ({ page }) => {
    await page.goto('/');
    await expect(page.getByRole('heading', { name: '创建首个管理员' })).toBeVisible();
    await page.getByLabel('用户名').fill('admin');
    await page.getByLabel('密码').fill('short');
    await page.getByRole('button', { name: '创建并登录' }).click();
    await expect(page.getByLabel('密码')).toHaveAccessibleDescription(/请输入至少 10 个字符。/);
    expect((await wordsOf(page)).filter(foreign.zh)).toEqual([]);
  });

  test('the set-up page has no serious accessibility violations and works by keyboard alone', async ({
    page,
    deck,
  }) => {
    await inspect(page, deck.url, '/setup');
    await expect(page.getByLabel('User name')).toBeFocused();
    await page.keyboard.type('admin');
    await page.keyboard.press('Tab');
    await page.keyboard.type('correct-horse-9');
    await page.keyboard.press('Enter');
    await page.waitForURL('**/clusters');
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.waitForURL('**/sign-in*');
    await inspect(page, deck.url, '/sign-in');
  });
});

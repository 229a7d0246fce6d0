import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

const stored = new Map<string, string>();
const empty = { text: '' };

/** Loads a page in the tab, as this user. */
async function open(userId: string) {
  vi.resetModules();
  const tab = await import('./tab-storage');
  tab.claimTab(userId);
  return {
    ...tab,
    read: () => tab.tabValue('script', empty).text,
    write: (text: string) => tab.setTabValue('script', { text }, empty),
  };
}

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    clear: () => stored.clear(),
  });
});
afterEach(() => vi.unstubAllGlobals());

test('after a session has ended by itself, only the same user finds what the tab stored', async () => {
  (await open('ada')).write('secret');
  const page = await open('ada');
  expect(page.read()).toBe('secret');
  page.claimTab('otto');
  expect(page.read()).toBe('');
  page.write('secret');
  expect((await open('ada')).read()).toBe('');
  expect([...stored.values()].join()).not.toContain('secret');
});

test('signing out clears the tab, and the page that is leaving stores nothing more', async () => {
  const page = await open('ada');
  page.write('secret');
  page.releaseTabs();
  page.write('late');
  expect(stored.size).toBe(0);
  page.claimTab('ada');
  expect(page.read()).toBe('');
});

test('signing out clears the other tabs', async () => {
  const other = await open('ada');
  other.write('secret');
  onTestFinished(other.followSignOut());
  const told = new Promise<void>(other.watchTabValues);
  (await open('ada')).releaseTabs();
  await told;
  expect(other.read()).toBe('');
});

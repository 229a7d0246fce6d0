import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileOf } from './page-files';
import { manualPageFor } from './page-for';
import listed from './pages.json';
import { readManual, readScreenshot } from './read';
import { renderManual } from './render';

const pages = listed.map((page) => page.split('/')[1]);
const render = (markdown: string) => renderManual({ file: 'zh/start/hosts.md', markdown });

test.each(['en', 'zh'] as const)(
  'every console page has a page or section in the manual in %s',
  async (locale) => {
    const paths = readdirSync('app/(console)', { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('/page.tsx') && !file.startsWith('manual/'))
      .map((file) => `/${file.replace('/page.tsx', '')}`);
    expect(paths.length).toBeGreaterThan(30);
    expect(paths.filter((path) => !manualPageFor(path, locale))).toEqual([]);
    for (const address of new Set(paths.map((path) => manualPageFor(path, locale)))) {
      const [, page, anchor] = /^\/manual\/([a-z-]+)(?:#([!-~]+))?$/.exec(address);
      const headings = renderManual(await readManual(page, locale)).match(/(?<=<h\d id=")[^"]+/g);
      if (anchor) expect(headings, address).toContain(decodeURIComponent(anchor));
    }
  },
);

test.each([
  ['/clusters/c1/config/setup', '/manual/scaling'],
  ['/clusters/c1/backups', '/manual/metadata-backups'],
  ['/clusters/c1/streams', '/manual/monitoring#streams'],
  ['/settings/audit-forwarding', '/manual/security'],
])('the help of %s is %s', (path, address) => {
  expect(manualPageFor(path, 'en')).toBe(address);
});

test('links point to manual pages and images in Deck, and links to files it does not serve become plain text', () => {
  const html = render(
    '[a](../change/upgrade.md#x) ![b](../../screenshots/01.en.png) [c](../../../README.md) [d](javascript:x)',
  );
  expect(html).toContain('<a href="/manual/upgrade#x"');
  expect(html).toContain('src="/api/readScreenshot?name=01.en.png"');
  expect(html).toMatch(/> c d<\/p>/);
});

test('an error code heading gets an anchor, and raw HTML is escaped', () => {
  expect(render('## RUN-ACTIVE\n\n<script>x</script>')).toMatch(/<h2 id="run-active">[^<]*<\/h2>[^<]*$/);
});

test('only the manual’s own pages and images can be read', async () => {
  execFileSync(process.execPath, ['scripts/code-reference.mjs']);
  expect((await readManual('codes', 'zh')).markdown).toContain('## RUN-ACTIVE');
  for (const reading of [() => readManual('../README', 'en'), () => readScreenshot('../../package.json')])
    await expect(reading()).rejects.toMatchObject({ code: 'NOT-FOUND' });
});

test('bold text is rendered on every page, also next to Chinese punctuation', () => {
  expect(render('点击**回退…**并确认')).toContain('点击<strong>回退…</strong>并确认');
  const written = [undefined, ...pages].filter((page) => page !== 'codes');
  for (const name of written.flatMap((page) => [fileOf(page, 'en'), fileOf(page, 'zh')])) {
    const html = render(readFileSync(`docs/${name}`, 'utf8'));
    expect(html.replace(/<code[\s\S]*?<\/code>/g, '').match(/.*\*\*.*/)?.[0], name).toBeUndefined();
  }
});

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { movedTo } from './moved-pages';
import { manualPageFor } from './page-for';
import pages from './pages.json';
import { readManual, readScreenshot } from './read';
import { renderManual } from './render';

test('every console page has a page in the manual', () => {
  const paths = readdirSync('app/(console)', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('/page.tsx') && !file.startsWith('manual/'))
    .map((file) => `/${file.replace('/page.tsx', '')}`);
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => !pages.includes(manualPageFor(path)))).toEqual([]);
  expect(manualPageFor('/clusters/c1/config/setup')).toBe('scaling');
  expect(manualPageFor('/clusters/c1/backups')).toBe('metadata-backups');
  expect(manualPageFor('/settings/audit-forwarding')).toBe('security');
});

test.each(['en', 'zh'] as const)(
  'the address of a merged page leads to its section in %s',
  async (locale) => {
    const [, page, anchor] = /^\/manual\/(.+)#([!-~]+)$/.exec(movedTo('audit-forwarding', locale));
    expect(renderManual(await readManual(page, locale))).toContain(`<h2 id="${decodeURIComponent(anchor)}">`);
    expect(pages.filter((served) => movedTo(served, locale))).toEqual([]);
  },
);

test('links point to manual pages and images in Deck, and links to files it does not serve become plain text', () => {
  const html = renderManual(
    '[a](upgrade.zh.md#x) ![b](screenshots/01.en.png) [c](../ARCHITECTURE.md) [d](javascript:x)',
  );
  expect(html).toContain('<a href="/manual/upgrade#x"');
  expect(html).toContain('src="/api/manual/screenshots/01.en.png"');
  expect(html).toMatch(/> c d<\/p>/);
});

test('an error code heading gets an anchor, and raw HTML is escaped', () => {
  expect(renderManual('## RUN-ACTIVE\n\n<script>x</script>')).toMatch(
    /<h2 id="run-active">[^<]*<\/h2>[^<]*$/,
  );
});

test('only the manual’s own pages and images can be read', async () => {
  execFileSync(process.execPath, ['scripts/code-reference.mjs']);
  expect(await readManual('codes', 'zh')).toContain('## RUN-ACTIVE');
  for (const reading of [() => readManual('../README', 'en'), () => readScreenshot('../../package.json')])
    await expect(reading()).rejects.toMatchObject({ code: 'NOT-FOUND' });
});

test('bold text is rendered on every page, also next to Chinese punctuation', () => {
  expect(renderManual('点击**回退…**并确认')).toContain('点击<strong>回退…</strong>并确认');
  for (const name of readdirSync('docs').filter(
    (file) => file.endsWith('.md') && !file.startsWith('codes'),
  )) {
    const html = renderManual(readFileSync(`docs/${name}`, 'utf8'));
    expect(html.replace(/<code[\s\S]*?<\/code>/g, '').match(/.*\*\*.*/)?.[0], name).toBeUndefined();
  }
});

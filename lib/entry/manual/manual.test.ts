import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { movedTo } from './moved-pages';
import { fileOf } from './page-files';
import { manualPageFor } from './page-for';
import listed from './pages.json';
import { readManual, readScreenshot } from './read';
import { renderManual } from './render';

const pages = listed.map((page) => page.split('/')[1]);
const render = (markdown: string) => renderManual({ file: 'zh/start/hosts.md', markdown });
const RELEASED =
  `audit-forwarding install getting-started sizing concepts console hosts take-over standalone on-call
  health inspection health-reports monitoring streams logs alerts start-stop data-safety disks waits
  restarts launchers configuration change-control query-and-accounts api cluster-file
  host-maintenance scaling lost-hosts destroy move-to-cluster backups table-backups table-restore
  replicas metadata-backups offsite-backups plugins licence upgrade containers compatibility
  real-server hardened-clusters running-deck deck-backups standby security access sign-in
  troubleshooting support codes checks alert-reference config-reference backup-reference
  maintenance-reference reference cluster-spec performance`.split(/\s+/);

test('every console page has a page in the manual', () => {
  const paths = readdirSync('app/(console)', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('/page.tsx') && !file.startsWith('manual/'))
    .map((file) => `/${file.replace('/page.tsx', '')}`);
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => ![...pages, ...RELEASED].includes(manualPageFor(path)))).toEqual([]);
  expect(manualPageFor('/clusters/c1/config/setup')).toBe('scaling');
  expect(manualPageFor('/clusters/c1/backups')).toBe('metadata-backups');
  expect(manualPageFor('/settings/audit-forwarding')).toBe('security');
});

test.each(['en', 'zh'] as const)(
  'the address of a merged page leads to its section in %s',
  async (locale) => {
    for (const old of RELEASED.filter((page) => !pages.includes(page))) {
      const [, page, anchor] = /^\/manual\/(.+)#([!-~]+)$/.exec(movedTo(old, locale));
      expect(renderManual(await readManual(page, locale)).match(/(?<=<h\d id=")[^"]+/g), old).toContain(
        decodeURIComponent(anchor),
      );
    }
    expect(pages.filter((served) => movedTo(served, locale))).toEqual([]);
  },
);

test('links point to manual pages and images in Deck, and links to files it does not serve become plain text', () => {
  const html = render(
    '[a](../change/upgrade.md#x) ![b](../../screenshots/01.en.png) [c](../../../README.md) [d](javascript:x)',
  );
  expect(html).toContain('<a href="/manual/upgrade#x"');
  expect(html).toContain('src="/api/manual/screenshots/01.en.png"');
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

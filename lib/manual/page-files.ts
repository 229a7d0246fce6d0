import path from 'node:path';
import type { Locale } from '@/lib/core/text';
import pages from './pages.json';

/** An address has only the page's name, so a page can change folders without breaking links. */
const PATHS = new Map(pages.map((page) => [path.posix.basename(page), page]));

/** Returns the file of a page below `docs`, if the manual has that page. Without a page, the table of contents. */
export function fileOf(page: string | undefined, locale: Locale): string | undefined {
  const name = page === undefined ? 'README' : PATHS.get(page);
  return name && `${locale === 'zh' ? 'zh/' : ''}${name}.md`;
}

/** Returns the URL of a file below `docs`, or undefined if Deck does not serve it, as with developer docs. */
export function addressOfFile(file: string): string | undefined {
  if (/^screenshots\/[\w.-]+$/.test(file)) return `/api/readScreenshot?name=${path.posix.basename(file)}`;
  const [, name = ''] = /^(?:zh\/)?(.+)\.md$/.exec(file) ?? [];
  if (name === 'README') return '/manual';
  return pages.includes(name) ? `/manual/${path.posix.basename(name)}` : undefined;
}

import 'server-only';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { AppError } from '@/lib/core/errors';
import type { Locale } from '@/lib/core/text';
import pages from './pages.json';

function noSuchPage(): AppError {
  return new AppError('NOT-FOUND', { en: 'The manual has no such page.', zh: '手册中没有该页面。' });
}

/** The build copies `docs` beside the server (next.config.mjs). */
async function readDoc(name: string): Promise<Buffer> {
  try {
    return await readFile(path.join(process.cwd(), 'docs', name));
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ENOENT' ? noSuchPage() : error;
  }
}

/** Returns the Markdown of a page, or of the table of contents. Throws NOT-FOUND. */
export async function readManual(page: string | undefined, locale: Locale): Promise<string> {
  if (page !== undefined && !pages.includes(page)) throw noSuchPage();
  return (await readDoc(`${page ?? 'README'}${locale === 'zh' ? '.zh' : ''}.md`)).toString();
}

/** Throws NOT-FOUND. */
export async function readScreenshot(name: string): Promise<Buffer> {
  if (!/^[\w-]+(\.en|\.zh)?\.png$/.test(name)) throw noSuchPage();
  return readDoc(`screenshots/${name}`);
}

import 'server-only';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { AppError } from '@/lib/core/errors/errors';
import { isSystemError } from '@/lib/core/errors/system-errors';
import type { Locale } from '@/lib/core/text';
import { fileOf } from './page-files';
import type { ManualText } from './render';

function noSuchPage(): AppError {
  return new AppError('NOT-FOUND', { en: 'The manual has no such page.', zh: '手册中没有该页面。' });
}

/** The build copies `docs` beside the server (next.config.mjs). */
async function readDoc(name: string): Promise<Buffer> {
  try {
    return await readFile(path.join(process.cwd(), 'docs', name));
  } catch (error) {
    throw isSystemError(error, 'missing') ? noSuchPage() : error;
  }
}

/** Returns the Markdown of a page, or of the table of contents. Throws NOT-FOUND. */
export async function readManual(page: string | undefined, locale: Locale): Promise<ManualText> {
  const file = fileOf(page, locale);
  if (!file) throw noSuchPage();
  return { file, markdown: (await readDoc(file)).toString() };
}

/** Throws NOT-FOUND. */
export async function readScreenshot(name: string): Promise<Buffer> {
  if (!/^[\w-]+(\.en|\.zh)?\.png$/.test(name)) throw noSuchPage();
  return readDoc(`screenshots/${name}`);
}

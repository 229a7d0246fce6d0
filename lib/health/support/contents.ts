import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { Redactor } from '@/lib/monitoring/logs/redactor';
import { type Gap, limits } from './types';

const PAGE_CHARS = 200_000;

/** Splits a text for the preview, at line ends where possible. */
export function pagesOf(text: string): string[] {
  const pages: string[] = [];
  let rest = text;
  while (rest.length > PAGE_CHARS) {
    const most = rest.slice(0, PAGE_CHARS).replace(/[\ud800-\udbff]$/, '');
    const end = most.lastIndexOf('\n') + 1 || most.length;
    pages.push(rest.slice(0, end));
    rest = rest.slice(end);
  }
  return [...pages, rest];
}

/** Returns a name that is one safe part of a path on any system. */
export const fileName = (name: string): string => name.replace(/[^\p{L}\p{N}_.-]|^\./gu, '_');

/** The files of a bundle. Text, names and reasons can enter only through the redactor. */
export class Contents {
  /** Each page is compressed. The preview and the download both read these pages. */
  readonly files = new Map<string, { bytes: number; pages: Buffer[] }>();
  readonly gaps: Gap[] = [];
  private bytes = 0;

  constructor(
    private readonly redact: Redactor,
    private readonly maxBytes = limits.bundleBytes,
  ) {}

  /** Adds a text, or a value as JSON. */
  async add(path: string, content: string | object): Promise<void> {
    const text =
      typeof content === 'string'
        ? await this.redact(content)
        : `${JSON.stringify(await this.redactJson(hideSecrets(JSON.parse(JSON.stringify(content)))), null, 2)}\n`;
    if (this.bytes + Buffer.byteLength(text) <= this.maxBytes) return this.store(path, text);
    await this.gap(path, {
      en: `Left out, because a bundle holds at most ${formatBytes(this.maxBytes)}. Select fewer nodes.`,
      zh: `诊断包最大为 ${formatBytes(this.maxBytes)}，该文件未收录。请减少所选节点。`,
    });
  }

  async gap(path: string, { en, zh }: Text): Promise<void> {
    const reason = { en: await this.redact(en), zh: await this.redact(zh) };
    this.gaps.push({ path: await this.redactPath(path), reason });
  }

  /** Lists `path` as missing if `work` fails. */
  async attempt(path: string, work: () => Promise<unknown>): Promise<void> {
    await work().catch((error: unknown) => this.gap(path, messageAndRemedy(toAppError(error))));
  }

  /** Adds README.txt with the list of gaps, even if the bundle is full. */
  async finish(heading: string): Promise<void> {
    const gaps = this.gaps.map(({ path, reason }) => `${path}\n  ${reason.en}\n  ${reason.zh}\n`);
    await this.store(
      'README.txt',
      `${await this.redact(heading)}\n\nMissing or cut / 缺失或截断: ${gaps.length}\n${gaps.join('')}`,
    );
  }

  /** Redacts each string by itself, so that the result stays valid JSON. */
  private async redactJson(value: unknown): Promise<unknown> {
    if (typeof value === 'string') return this.redact(value);
    if (value === null || typeof value !== 'object') return value;
    const entries: [string, unknown][] = [];
    for (const [key, each] of Object.entries(value))
      entries.push([await this.redact(key), await this.redactJson(each)]);
    return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  }

  private async redactPath(path: string): Promise<string> {
    return (await this.redact(path)).split('/').filter(Boolean).map(fileName).join('/');
  }

  private async store(path: string, text: string): Promise<void> {
    const bytes = Buffer.byteLength(text);
    this.bytes += bytes;
    const pages: Buffer[] = [];
    for (const page of pagesOf(text)) pages.push(await promisify(gzip)(page));
    const wanted = await this.redactPath(path);
    let name = wanted;
    for (let copy = 2; this.files.has(name); copy++) name = `${wanted}.${copy}`;
    this.files.set(name, { bytes, pages });
  }
}

import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { classify, mayBeConfig, readTree } from '@/lib/core/config/tree';
import { type DecodedText, decodeConfig, decodeText, type Encoding } from '@/lib/core/encoding/decode';
import { toAppError } from '@/lib/core/errors/errors';
import { isProjectFile } from '@/lib/core/lint/compose-project';
import { oversized } from '@/lib/core/lint/limits';
import type { Locale } from '@/lib/core/text';
import { UsageError } from './usage-error';

/** `deck config pull` writes it beside the cluster's files. */
export const LOCK_FILE = 'deck-lock.json';

const LARGEST_FILE = 16 * 2 ** 20;
const LARGEST_TOTAL = 64 * 2 ** 20;
const LIMITS = { depth: 16, entries: 200_000, files: 25_000 };
/** Directories of an installation that hold no configuration and may hold millions of files. */
const RUNTIME = new Set(['data', 'log', 'plugins', 'modules', 'web', 'dict', 'marketHoliday', 'tzdb']);
const order = new Intl.Collator('en', { numeric: true });

const PACKED = [
  ['\x1f\x8b', 'a gzip archive'],
  ['PK\x03\x04', 'a zip archive or an Office document'],
  ['\xd0\xcf\x11\xe0', 'an Office document'],
  ['\x7fELF', 'a program'],
  ['\xff\xfe\0\0', 'UTF-32; save it as UTF-8'],
  ['\0\0\xfe\xff', 'UTF-32; save it as UTF-8'],
] as const;

export interface FoundFiles {
  files: Record<string, string>;
  encodings: Record<string, Encoding>;
}

/**
 * Returns the configuration and Compose files below a directory by relative path, `P2` before `P10`.
 * Throws `UsageError` if there are none, or if one is unreadable or above a limit.
 */
export async function readFiles(directory: string, locale: Locale): Promise<FoundFiles> {
  const found: string[] = [];
  await walk(directory, '', 0, { found, entries: 0 });
  found.sort((a, b) => order.compare(a, b) || (a < b ? -1 : 1));
  const read: FoundFiles = { files: {}, encodings: {} };
  let characters = 0;
  for (const name of found) {
    const file = path.join(directory, name);
    if (!(await stat(file)).isFile())
      throw new UsageError({ en: `${file}: not a file`, zh: `${file}：不是文件` });
    const { text, encoding } = await readDecoded(file, undefined, decodeConfig);
    const [excess] = oversized({ [name]: text });
    if (excess) throw new UsageError(`${file}:${excess.line}: ${excess.message[locale]}`);
    characters += text.length;
    if (characters > LARGEST_TOTAL)
      throw new UsageError({
        en: `${directory}: more than ${LARGEST_TOTAL / 2 ** 20} MB of configuration files`,
        zh: `${directory}：配置文件总大小超过 ${LARGEST_TOTAL / 2 ** 20} MB`,
      });
    read.files[name] = text;
    read.encodings[name] = encoding;
  }
  if (!found.some(classify) && readTree(read.files).length === 0) {
    throw new UsageError({
      en: `no DolphinDB configuration files (controller.cfg, agent.cfg, cluster.cfg, cluster.nodes, dolphindb.cfg) below ${directory}`,
      zh: `${directory} 下没有 DolphinDB 配置文件（controller.cfg、agent.cfg、cluster.cfg、cluster.nodes、dolphindb.cfg）`,
    });
  }
  return read;
}

async function walk(
  root: string,
  relative: string,
  depth: number,
  state: { found: string[]; entries: number },
): Promise<void> {
  if (depth > LIMITS.depth)
    throw new UsageError({
      en: `${root}: directories are nested deeper than ${LIMITS.depth} levels`,
      zh: `${root}：目录层级超过 ${LIMITS.depth} 层`,
    });
  const entries = await readdir(path.join(root, relative), { withFileTypes: true });
  state.entries += entries.length;
  if (state.entries > LIMITS.entries)
    throw new UsageError({
      en: `${root}: more than ${LIMITS.entries} entries (files and directories). Specify the directory that contains the config files`,
      zh: `${root}：文件和目录超过 ${LIMITS.entries} 个。请指定配置文件所在的目录`,
    });
  const installed = entries.some(({ name }) => name === 'config' || name === 'clusterDemo');
  for (const entry of entries) {
    const inside = relative === '' ? entry.name : `${relative}/${entry.name}`;
    if (entry.isDirectory()) {
      if (!isSkipped(entry.name, installed)) await walk(root, inside, depth + 1, state);
    } else if ((mayBeConfig(inside) || isProjectFile(inside)) && (entry.isFile() || entry.isSymbolicLink())) {
      state.found.push(inside);
      if (state.found.length > LIMITS.files)
        throw new UsageError({
          en: `${root}: more than ${LIMITS.files} configuration files`,
          zh: `${root}：配置文件超过 ${LIMITS.files} 个`,
        });
    }
  }
}

function isSkipped(name: string, installed: boolean): boolean {
  return (
    name.startsWith('.') ||
    name.endsWith('.bak') ||
    name === 'node_modules' ||
    (installed && RUNTIME.has(name))
  );
}

/** Reads and decodes a file, or `source` under that name. Throws `UsageError` with its name if it is too large, or not a text file. */
export async function readDecoded(
  file: string,
  source?: AsyncIterable<Buffer>,
  decode = decodeText,
): Promise<DecodedText> {
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    // Bounded as a stream, because a pipe has no size.
    for await (const chunk of source ?? createReadStream(file)) {
      chunks.push(chunk);
      size += chunk.length;
      if (size > LARGEST_FILE) break;
    }
  } catch (error) {
    // A failed read, unlike a failed open, does not say which file it was.
    throw Object.assign(error as Error, { path: file });
  }
  const bytes = Buffer.concat(chunks);
  if (bytes.length > LARGEST_FILE)
    throw new UsageError({
      en: `${file}: larger than ${LARGEST_FILE / 2 ** 20} MB`,
      zh: `${file}：大小超过 ${LARGEST_FILE / 2 ** 20} MB`,
    });
  const packed = PACKED.find(([magic]) => bytes.toString('latin1', 0, magic.length) === magic);
  if (packed)
    throw new UsageError({
      en: `${file}: not a text file, but ${packed[1]}`,
      zh: `${file}：不是文本文件（${packed[1]}）`,
    });
  try {
    return decode(bytes, file);
  } catch (error) {
    throw new UsageError(toAppError(error).text);
  }
}

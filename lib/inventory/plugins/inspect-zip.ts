import { posix } from 'node:path';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { elfArch } from '@/lib/inventory/packages/inspect';
import { isPackageRefusal } from '@/lib/inventory/packages/inspect-errors';
import { isLink, withZip, type ZipContents } from '@/lib/inventory/packages/zip-entries';
import { type Description, folderOf, isSameName, isSamePlugin, parseDescription } from './description';
import type { Inspected } from './schemas';

const DESCRIPTION = /(?:^|\/)plugin(\w{1,64})\.txt$/i;
const MAX_DESCRIPTIONS = 20;
const OFFICIAL_NAME = /^(\w+)-Linux-(?:X86|ARM64)-[\d.]+-[\d.]+(?:-(JIT|ABI))?\.zip$/i;

const notOnePlugin = (seen: string): AppError =>
  new AppError('PLUGIN-LAYOUT', {
    en: 'The zip does not hold exactly one plugin.',
    zh: '该压缩包中没有插件，或包含多个插件。',
    seen: seen.slice(0, 500),
    remedy: {
      en: 'Upload a zip of one plugin, with its Plugin<Name>.txt and the library that its first line names. Upload modules and scripts unzipped.',
      zh: '压缩包中应只包含一个插件的 Plugin<Name>.txt 及其首行指定的动态库。模块和脚本请直接上传，无需压缩。',
    },
  });

const badZip = (seen: string): AppError =>
  new AppError('PLUGIN-ZIP', {
    en: 'The zip is damaged or encrypted, or has a path or link that leads out of the plugin’s folder.',
    zh: '压缩包已损坏或已加密，或其中的路径、链接指向插件目录之外。',
    seen: seen.slice(0, 500),
    remedy: {
      en: 'Download the plugin again, or zip its folder with copies in place of such links.',
      zh: '请重新下载插件，或将此类链接替换为文件副本后重新打包。',
    },
  });

/** Returns the target of each link below `root`. */
async function linksIn({ entries, head }: ZipContents, root: string): Promise<Map<string, string>> {
  const links = new Map<string, string>();
  for (const [path, entry] of entries) {
    if (!path.startsWith(root) || !isLink(entry)) continue;
    const text = (await head(entry, 1024)).toString();
    const target = posix.join(posix.dirname(path.slice(root.length)), text);
    if (target.split('/')[0] === '..') throw badZip(`${path} -> ${text}`);
    links.set(path, root + target);
  }
  return links;
}

/** Returns the plugin's description. Of several, it is the one named after the folder, as in DolphinDB's console. */
async function findDescription(
  { entries, head }: ZipContents,
  officialName: string | undefined,
): Promise<{ path: string; name: string; description: Description }> {
  const files = [...entries].filter(([path]) => DESCRIPTION.test(path) && !path.includes('__MACOSX/'));
  const refusal = notOnePlugin(files.map(([path]) => path).join('\n'));
  const [folder = '', ...others] = new Set(files.map(([path]) => posix.dirname(path)));
  if (others.length > 0 || files.length > MAX_DESCRIPTIONS || entries.has('server/dolphindb')) throw refusal;
  const found: { path: string; stem: string; description: Description }[] = [];
  for (const [path, entry] of files) {
    const description = parseDescription((await head(entry, 4096)).toString());
    if (description) found.push({ path, description, stem: DESCRIPTION.exec(path)?.[1] ?? '' });
  }
  const [first] = found.sort((a, b) => a.stem.length - b.stem.length);
  if (!first || found.some(({ description }) => !isSamePlugin(description, first.description))) throw refusal;
  // Directory and namespace can differ, as with awss3 and aws.
  for (const name of [posix.basename(folder), officialName ?? '', first.description.namespace]) {
    const named = found.find(({ stem }) => isSameName(stem, name));
    if (named) return { ...named, name };
  }
  return { ...first, name: folderOf(first.stem) };
}

async function inspect(zip: ZipContents, fileName: string): Promise<Inspected> {
  const { entries, head, unpackedBytes } = zip;
  const official = OFFICIAL_NAME.exec(fileName);
  const { path, name, description } = await findDescription(zip, official?.[1]);
  const { library, ...named } = description;
  const root = path.slice(0, path.lastIndexOf('/') + 1);
  const links = await linksIn(zip, root);
  let file = posix.join(root, library);
  for (let hops = 0; hops < 8; hops++) file = links.get(file) ?? file;
  const binary = file.startsWith(root) ? entries.get(file) : undefined;
  if (!binary) throw notOnePlugin(`${path}: ${library}`);
  const arch = elfArch(await head(binary, 64));
  if (!arch)
    throw new AppError('PLUGIN-LIBRARY', {
      en: 'The plugin’s library is not built for Linux on x86-64 or ARM64.',
      zh: '该插件的动态库不适用于 x86-64 或 ARM64 架构的 Linux。',
      seen: file,
      remedy: { en: 'Download the Linux build of the plugin.', zh: '请下载该插件的 Linux 版本。' },
    });
  await zip.verify();
  const build = official && { variant: official[2]?.toUpperCase() ?? '' };
  return { kind: 'plugin', name, details: { ...named, ...build, arch, root, unpackedBytes } };
}

/** Identifies the plugin in a zip, and verifies its checksums. Throws PLUGIN-…. */
export async function inspectZip(path: string, fileName: string): Promise<Inspected> {
  try {
    return await withZip(path, (zip) => inspect(zip, fileName));
  } catch (error) {
    throw isAppError(error) && isPackageRefusal(error.code) ? badZip(error.detail.seen ?? '') : error;
  }
}

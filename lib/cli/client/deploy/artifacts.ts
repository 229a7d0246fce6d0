import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { isAppError } from '@/lib/core/errors/errors';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { parseImageName } from '@/lib/inventory/packages/image-name';
import { inspectPackage } from '@/lib/inventory/packages/inspect';
import { isVersion, parsePackageName, versionName } from '@/lib/inventory/packages/name';
import { licenceInZip } from '@/lib/inventory/packages/own-licence';
import { isSavedImage } from '@/lib/inventory/packages/saved-image';
import type { ReadFile } from '../../cluster-file/read';
import type { Context } from '../context';
import { ensureUpload } from '../ensure-upload';
import { ifMissing } from '../if-missing';
import { pathFrom } from '../secret-source';

type Kind = 'package' | 'licence';

/** A package or a licence in Deck. */
export interface Stored {
  id: string;
  fileName: string;
  sha256?: string;
  version?: string;
  variant?: string;
  arch?: string;
  image?: boolean;
  source?: string;
  /** A licence that Deck took from a package. */
  bundled?: boolean;
}

/** The package or licence that a file asks for. */
export interface Artifact {
  kind: Kind;
  label: string;
  matches(stored: Stored): boolean;
  /** The file does not name one. */
  omitted?: true;
  id?: string | undefined;
  /** How Deck gets it: an upload of this file, or this request. */
  path?: string;
  register?: [path: string, body: object];
  version?: string | undefined;
  image?: boolean | undefined;
  source?: string | undefined;
  base64?: string;
  /** The licence is the one inside the package. */
  inPackage?: true;
}

const MAX_LICENCE_BYTES = 100_000;

export const labelOf = ({ fileName, sha256 }: Omit<Stored, 'id'>): string =>
  sha256 ? `${fileName} (SHA-256 ${sha256.slice(0, 12)}…)` : fileName;

async function fromFile(kind: Kind, given: string, { source, directory }: ReadFile): Promise<Artifact> {
  const path = pathFrom(directory, given);
  const fileName = basename(path);
  const found = await stat(path).catch(ifMissing);
  if (!found?.isFile())
    throw source.error(kind, { en: `there is no file ${path}`, zh: `文件 ${path} 不存在` });
  if (kind === 'licence' && found.size > MAX_LICENCE_BYTES)
    throw source.error(kind, {
      en: 'this file is too large for a licence',
      zh: '此文件过大，不是授权许可文件',
    });
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  const sha256 = hash.digest('hex');
  const artifact: Artifact = {
    kind,
    path,
    label: labelOf({ fileName, sha256 }),
    matches: (stored) => stored.sha256 === sha256,
  };
  if (kind === 'licence') {
    const bytes = await readFile(path);
    parseLicence(bytes);
    return { ...artifact, base64: bytes.toString('base64') };
  }
  if (isSavedImage(fileName)) return { ...artifact, image: true };
  const { version } = parsePackageName(fileName);
  await inspectPackage(path);
  return { ...artifact, version };
}

async function packageOf(read: ReadFile): Promise<Artifact> {
  const kind = 'package';
  const typed = read.file.package;
  if (typed === undefined) return { kind, label: '', omitted: true, matches: ({ image }) => !image };
  if (typeof typed === 'string' && !/^v?\d[\d.]*$/i.test(typed)) return fromFile(kind, typed, read);
  const given: Exclude<typeof typed, string> = typeof typed === 'string' ? { version: typed } : typed;
  if ('file' in given) return fromFile(kind, given.file, read);
  if ('image' in given) {
    const { version } = parseImageName(given.image);
    return {
      kind,
      version,
      label: given.image,
      image: true,
      register: ['/packages/image', given],
      matches: ({ fileName }) => fileName === given.image,
    };
  }
  const { variant = '', arch, sha256, download } = given;
  const version = given.version.replace(/^v/i, '');
  if (!isVersion(version))
    throw read.source.error(kind, {
      en: 'write the whole version, such as 3.00.2',
      zh: '请写出完整的版本号，例如 3.00.2',
    });
  return {
    kind,
    version,
    label: labelOf({ fileName: [version, variant, arch].filter(Boolean).join(' '), sha256 }),
    ...(download &&
      !sha256 && { register: ['/packages/download', { version: versionName({ version, variant }), arch }] }),
    matches: (stored) =>
      !stored.image &&
      stored.version === version &&
      stored.variant === variant.toUpperCase() &&
      stored.arch === (arch ?? stored.arch) &&
      stored.sha256 === (sha256?.toLowerCase() ?? stored.sha256),
  };
}

async function licenceOf(read: ReadFile): Promise<Artifact> {
  const kind = 'licence';
  const given = read.file.licence;
  if (given === undefined) return { kind, label: '', omitted: true, matches: () => true };
  if (typeof given === 'string') return fromFile(kind, given, read);
  if ('file' in given) return fromFile(kind, given.file, read);
  return {
    kind,
    label: `SHA-256 ${given.sha256.slice(0, 12)}…`,
    matches: ({ sha256 }) => sha256 === given.sha256.toLowerCase(),
  };
}

/** Reads what the file says of its package or licence, and checks a local file. Throws `UsageError`. */
export function artifactOf(kind: Kind, read: ReadFile): Promise<Artifact> {
  return (kind === 'package' ? packageOf : licenceOf)(read).catch(reportAt(kind, read));
}

const reportAt =
  (kind: Kind, { source }: ReadFile) =>
  (error: unknown): never => {
    if (!isAppError(error)) throw error;
    const { text, detail } = error;
    throw source.error(kind, {
      en: `${text.en} ${detail.remedy?.en ?? ''}`,
      zh: `${text.zh}${detail.remedy?.zh ?? ''}`,
    });
  };

/** Finds the licence. If the file names none, it is the uploaded one, or else the package's own. Throws `UsageError`. */
export async function locateLicence(
  licence: Artifact,
  pack: Artifact,
  current: string | undefined,
  read: ReadFile,
  context: Context,
): Promise<Artifact> {
  if (!licence.omitted || current) return locate(licence, current, read, context);
  if (pack.image) return licence;
  const matches = ({ bundled }: Stored): boolean => !bundled;
  if ((await context.api.list<Stored>('/licences')).some(matches))
    return locate({ ...licence, matches }, undefined, read, context);
  if (pack.path) {
    const bytes = await licenceInZip(pack.path, basename(pack.path)).catch(reportAt('licence', read));
    return { ...licence, inPackage: true, base64: bytes.toString('base64') };
  }
  // Deck cannot look inside a package that the hosts download.
  return pack.source === 'upload'
    ? { ...licence, inPackage: true }
    : locate(licence, undefined, read, context);
}

/** Finds it in Deck, preferring `current`. Changes nothing. Throws `UsageError` if Deck cannot get it, or has several. */
export async function locate(
  artifact: Artifact,
  current: string | undefined,
  { source }: ReadFile,
  context: Context,
): Promise<Artifact> {
  const { kind, path, register, omitted } = artifact;
  if (path) return { ...artifact, id: (await ensureUpload(kind, path, { dryRun: true }, context)).id };
  const all = await context.api.list<Stored>(`/${kind}s`);
  const fitting = all.filter(artifact.matches);
  const uploads = omitted ? [] : fitting.filter((each) => each.source === 'upload');
  const kept = (omitted ? all : fitting).filter(({ id }) => id === current);
  const [found, other] = [kept, uploads, fitting].find((each) => each.length > 0) ?? [];
  if (found && !other)
    return {
      ...artifact,
      id: found.id,
      label: labelOf(found),
      version: found.version,
      image: found.image,
      source: found.source,
    };
  if (!found && register) return artifact;
  const list = fitting.slice(0, 10).map(labelOf).join(', ');
  throw source.error(
    kind,
    found
      ? { en: `Deck has several, so name one: ${list}`, zh: `Deck 中有多个，请指定其一：${list}` }
      : {
          en: `Deck has no such ${kind}. Write “${kind}: PATH”, or run "deck upload PATH" first`,
          zh: `Deck 中没有此文件。请写入“${kind}: 路径”，或先执行“deck upload 路径”`,
        },
  );
}

/** Uploads or registers it if Deck lacks it. Returns its id, or null for an image's or a package's own licence. */
export async function provide(
  { id, kind, path, register }: Artifact,
  context: Context,
): Promise<string | null> {
  if (id) return id;
  if (path) return (await ensureUpload(kind, path, {}, context)).id ?? null;
  return register ? (await context.api.post<{ id: string }>(...register)).id : null;
}

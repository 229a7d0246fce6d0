import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { isAppError } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { packageFileName, parsePackageName } from '@/lib/inventory/packages/name';
import { isSavedImage } from '@/lib/inventory/packages/saved-image';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { EXIT, Failure, failure } from './failure';
import { ifMissing } from './if-missing';

const PROGRESS_MS = 5000;

export type UploadKind = 'package' | 'licence' | 'plugin';

export interface Uploaded {
  /** Absent only in a dry run, if Deck does not have the file. */
  id?: string;
  sha256: string;
  uploaded: boolean;
}

interface Stored {
  id: string;
  fileName: string;
  sha256?: string;
  source?: string;
}

async function measure(path: string): Promise<{ size: number; sha256: string }> {
  const found = await stat(path).catch(ifMissing);
  if (!found?.isFile())
    throw new UsageError({
      en: `${path}: ${found ? 'not a regular file' : 'no such file'}`,
      zh: `${path}：${found ? '不是普通文件' : '文件不存在'}`,
    });
  if (found.size === 0) throw new UsageError({ en: `${path}: the file is empty`, zh: `${path}：文件为空` });
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return { size: found.size, sha256: hash.digest('hex') };
}

/** A zip's version comes from its name, so the same bytes under another name are another package. */
function storedName(name: string): string | undefined {
  try {
    return isSavedImage(name) ? undefined : packageFileName(parsePackageName(name));
  } catch (error) {
    throw isAppError(error) ? failure(error, EXIT.usage) : error;
  }
}

function otherContents({ id, fileName, sha256 }: Stored, own: string): Failure {
  const text = {
    en: `Deck already has ${fileName}, with different contents.`,
    zh: `Deck 中已有 ${fileName}，但内容不同。`,
  };
  const remedy: Remedy = {
    en: 'Check which file is right. To replace Deck’s copy, first delete it on the Packages page of the web console.',
    zh: '请确认哪个文件正确。如需替换 Deck 中的文件，请先在 Web 控制台的“安装包”页删除。',
    targets: ['POST /packages/{packageId}/delete'],
  };
  const problem = { code: 'PACKAGE-EXISTS', text, seen: `SHA-256 ${own}, Deck: ${sha256}` };
  // A script needs the package's id in the route.
  const withId: Remedy = { ...remedy, targets: [`POST /packages/${id}/delete`] };
  return new Failure({ ...problem, remedy: withId }, EXIT.rejected);
}

async function storedPackage(
  all: Stored[],
  name: string,
  sha256: string,
  { api }: Context,
): Promise<Stored | undefined> {
  const fileName = storedName(name);
  const found = all.find(
    (each) => each.source === 'upload' && (fileName ? each.fileName === fileName : each.sha256 === sha256),
  );
  if (!found || (await api.get<{ fileMissing: boolean }>(`/packages/${found.id}`)).fileMissing)
    return undefined;
  if (found.sha256 !== sha256) throw otherContents(found, sha256);
  return found;
}

/** Uploads a file unless Deck has it. A plugin needs `clusterId`. */
export async function ensureUpload(
  kind: UploadKind,
  path: string,
  { dryRun, clusterId }: { dryRun?: boolean; clusterId?: string },
  context: Context,
): Promise<Uploaded> {
  const { api, out } = context;
  const name = basename(path);
  const { size, sha256 } = await measure(path);
  const list = kind === 'plugin' ? `/clusters/${clusterId}/plugin-files` : `/${kind}s`;
  const all = await api.list<Stored>(list);
  const found =
    kind === 'package'
      ? await storedPackage(all, name, sha256, context)
      : all.find((each) => each.sha256 === sha256 && (kind === 'licence' || each.fileName === name));
  // The list does not say whether a plugin's zip was lost in a restore. Sending it again keeps its id.
  const mayBeLost = kind === 'plugin' && /\.zip$/i.test(name);
  if (found && (dryRun || !mayBeLost)) {
    out.progress({ en: `Deck already has ${name}.`, zh: `Deck 中已有 ${name}。` });
    return { id: found.id, sha256, uploaded: false };
  }
  if (dryRun) {
    if (context.flags['dry-run']) out.progress({ en: `Would upload ${name}.`, zh: `将上传 ${name}。` });
    return { sha256, uploaded: false };
  }
  out.progress({ en: `Uploading ${name}…`, zh: `正在上传 ${name}…` });
  let shownAt = performance.now();
  const onProgress = (bytes: number): void => {
    if (performance.now() - shownAt < PROGRESS_MS) return;
    shownAt = performance.now();
    out.progress(`  ${Math.floor((bytes / size) * 100)}%`);
  };
  const { id } = await api.upload<{ id: string }>(`${list}/upload`, name, {
    path,
    size,
    onProgress,
  });
  return { id, sha256, uploaded: true };
}

import 'server-only';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { type Access, fullAccess, visibleClusters } from '@/lib/core/access/access';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { unshareFile } from '@/lib/platform/db/shared-files';
import { overStates } from '@/lib/platform/db/upgrade-states';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';
import { imageIn, parseImageName } from './image-name';
import { inspectPackage } from './inspect';
import { damageOf } from './intact';
import {
  isVersion,
  type PackageArch,
  type PackageVariant,
  packageFileName,
  packageUrl,
  parsePackageName,
} from './name';
import { keepFile, packagePath, type Received, uploadedFile } from './receive';
import { inspectImage, isSavedImage } from './saved-image';
import { type PackageRow, RegisterDownloadInput, RegisterImageInput } from './schemas';

const taken = (name: string) =>
  new AppError('PACKAGE-EXISTS', {
    en: `${name} has already been added to Deck.`,
    zh: `Deck 中已有 ${name}。`,
  });

/** Packages with the same contents share one file, which is created and deleted with their rows, so changes are serialized. */
const withLock = singleton('package-files', keyedMutex);

async function dropUnusedFile(sha256: string): Promise<void> {
  if (await db().package.findFirst({ where: { sha256, source: 'upload' }, select: { id: true } })) return;
  await rm(packagePath(`${sha256}.zip`), { force: true });
  await unshareFile(sha256);
}

async function refuseDuplicate({ fileName, source }: { fileName: string; source: string }): Promise<void> {
  if (await db().package.findFirst({ where: { fileName, source } })) throw taken(fileName);
}

/** Whether an upload repairs a package: its zip is damaged, or Deck was restored from a backup without this file. */
async function lacksFile(stored: string, isImage: boolean, uploaded: string): Promise<boolean> {
  const path = await uploadedFile(stored);
  if (!existsSync(path)) return stored === uploaded;
  return !isImage && (await damageOf(path)) !== undefined;
}

/** Inspects an uploaded file and returns the fields to store. */
async function inspectUpload({ path }: Received, givenName: string) {
  if (isSavedImage(givenName)) {
    const { name: fileName, version, variant, arch } = await inspectImage(path);
    return { fileName, image: true, version, variant: variant ?? '', arch };
  }
  const { version, variant, arch, fileCount, unpackedBytes } = await inspectPackage(path, givenName);
  if (!version) throw parseFailure(givenName);
  const fileName = packageFileName({ version, variant, arch });
  const contents = { fileCount, unpackedBytes };
  return { fileName, version, variant: variant ?? '', arch, contents };
}

/**
 * Inspects a received file and keeps it if it is a DolphinDB package or an image, otherwise removes it. Returns its
 * id. The same file keeps its id. Throws PACKAGE-… and IMAGE-….
 */
export async function acceptUpload(received: Received, givenName: string, actor: Actor): Promise<string> {
  try {
    const found = await inspectUpload(received, givenName);
    const { sha256 } = received;
    const row = { ...found, source: 'upload', sha256, sizeBytes: BigInt(received.sizeBytes) };
    const stored = await db().package.findFirst({ where: { source: 'upload', fileName: row.fileName } });
    if (stored?.sha256 && (await lacksFile(stored.sha256, stored.image, sha256))) {
      const { id, sha256: before } = stored;
      await withLock(sha256, async () => {
        await keepFile(received);
        await db().$transaction(async (tx) => {
          await tx.package.update({ where: { id }, data: row });
          const record = { ...about('package', id, row.fileName), details: { sha256 } };
          await writeAudit(tx, actor, { action: 'package.upload', ...record });
        });
      });
      await withLock(before, () => dropUnusedFile(before));
      return id;
    }
    if (stored?.sha256 === sha256) {
      await rm(received.path);
      return stored.id;
    }
    await refuseDuplicate(row);
    return await withLock(sha256, async () => {
      await keepFile(received);
      return store(row, actor, 'package.upload').catch(async (error: unknown) => {
        await dropUnusedFile(sha256);
        throw error;
      });
    });
  } catch (error) {
    await rm(received.path, { force: true });
    throw error;
  }
}

function parseFailure(fileName: string): AppError {
  return new AppError('PACKAGE-NAME', {
    en: `The version cannot be read from the file name ${fileName}.`,
    zh: `无法从文件名 ${fileName} 识别版本。`,
    remedy: {
      en: 'Keep the original file name, for example DolphinDB_Linux64_V2.00.11.3.zip.',
      zh: '请保留官方文件名，例如 DolphinDB_Linux64_V2.00.11.3.zip。',
    },
  });
}

type NewPackage = Parameters<ReturnType<typeof db>['package']['create']>[0]['data'];

async function store(
  data: Omit<NewPackage, 'createdBy'> & { fileName: string },
  actor: Actor,
  action: AuditRecord['action'],
): Promise<string> {
  return db().$transaction(async (tx) => {
    const made = await tx.package.create({ data: { ...data, createdBy: actor.userName } as NewPackage });
    const details = { sha256: data.sha256, url: data.url };
    await writeAudit(tx, actor, { action, ...about('package', made.id, data.fileName), details });
    return made.id;
  });
}

/** Adds a version that the hosts download themselves from the configured base URL. Throws PACKAGE-EXISTS and package name errors. */
export async function registerDownload(raw: RegisterDownloadInput, actor: Actor): Promise<string> {
  const input = RegisterDownloadInput.parse(raw);
  const [version = '', variant = null] = input.version.trim().split('_') as [
    string,
    PackageVariant | undefined,
  ];
  if (!isVersion(version) || !/^(ABI|JIT)?$/i.test(variant ?? ''))
    throw new AppError('PACKAGE-NAME', {
      en: 'This is not a DolphinDB version number.',
      zh: '这不是有效的 DolphinDB 版本号。',
      seen: input.version,
      remedy: {
        en: 'Enter a version such as 3.00.4 or 2.00.12.1_ABI.',
        zh: '请输入版本号，例如 3.00.4 或 2.00.12.1_ABI。',
      },
    });
  const name = { version, variant, arch: input.arch as PackageArch };
  const fileName = packageFileName(name);
  parsePackageName(fileName);
  const url = packageUrl(await downloadBase(), name);
  const row = { fileName, version, variant: variant ?? '', arch: input.arch, source: 'download', url };
  await refuseDuplicate(row);
  return store(row, actor, 'package.register-download');
}

/** Adds an image that the hosts pull themselves; throws PACKAGE-EXISTS and IMAGE-NAME. Returns its id. */
export async function registerImage(raw: RegisterImageInput, actor: Actor): Promise<string> {
  const fileName = imageIn(await imageRepository(), RegisterImageInput.parse(raw).image);
  const { version, variant } = parseImageName(fileName);
  const row = { fileName, image: true, version, variant: variant ?? '', arch: '', source: 'download' };
  await refuseDuplicate(row);
  return store(row, actor, 'package.register-image');
}

/** Removes a package, and its file unless another one has the same contents; throws PACKAGE-IN-USE while a cluster or an open upgrade refers to it. */
export async function deletePackage(id: string, actor: Actor): Promise<void> {
  const sha256 = await deleteRow(id, actor);
  if (sha256) await withLock(sha256, () => dropUnusedFile(sha256));
}

function deleteRow(id: string, actor: Actor): Promise<string | null> {
  return db().$transaction(async (tx) => {
    const found = await tx.package.findUniqueOrThrow({
      where: { id },
      include: { clusters: { select: { name: true }, orderBy: { createdAt: 'asc' } } },
    });
    if (found.clusters.length > 0) {
      const names = found.clusters.map((c) => c.name).join(', ');
      throw new AppError('PACKAGE-IN-USE', {
        en: `Clusters still use this package: ${names}.`,
        zh: `仍有集群在使用此安装包：${names}。`,
      });
    }
    const open = await tx.upgrade.count({
      where: {
        state: { notIn: overStates },
        OR: [{ fromPackageId: id }, { toPackageId: id }],
      },
    });
    if (open > 0)
      throw new AppError('PACKAGE-IN-USE', {
        en: 'An unfinished upgrade needs this package.',
        zh: '有尚未结束的升级需要此安装包。',
      });
    await tx.package.delete({ where: { id } });
    await writeAudit(tx, actor, { action: 'package.delete', ...about('package', id, found.fileName) });
    return found.source === 'upload' ? found.sha256 : null;
  });
}

/** Returns all packages, newest first. */
export async function listPackages(access: Access = fullAccess): Promise<PackageRow[]> {
  const rows = await db().package.findMany({
    orderBy: { createdAt: 'desc' },
    include: { clusters: { where: { id: visibleClusters(access) }, select: { name: true } } },
  });
  return rows.map((p) => {
    const contents = (p.contents ?? {}) as { unpackedBytes?: number; fileCount?: number };
    return {
      id: p.id,
      fileName: p.fileName,
      image: p.image,
      version: p.version,
      variant: p.variant,
      arch: p.arch,
      source: p.source as PackageRow['source'],
      ...(p.url ? { url: p.url } : {}),
      ...(p.sizeBytes === null ? {} : { sizeBytes: Number(p.sizeBytes) }),
      ...(p.sha256 ? { sha256: p.sha256 } : {}),
      ...contents,
      createdAt: p.createdAt.toISOString(),
      createdBy: p.createdBy,
      clusters: p.clusters.map((c) => c.name),
    };
  });
}

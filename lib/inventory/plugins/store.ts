import 'server-only';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { z } from 'zod';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { bodyWithin } from '@/lib/core/http/body';
import { expecting } from '@/lib/core/input/rule';
import { singleton } from '@/lib/core/singleton';
import { keepFile, packagePath, receiveFile, uploadedFile } from '@/lib/inventory/packages/receive';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { unshareFile } from '@/lib/platform/db/shared-files';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { inspectScript } from './inspect-script';
import { inspectZip } from './inspect-zip';
import type { FileDetails, Inspected, PluginFile } from './schemas';

export const PluginFileName = z
  .string()
  .max(200)
  .regex(
    /^[^\p{C}/]*$/u,
    expecting({ en: 'a file name without a directory', zh: '不含目录的文件名' }, 'mysql.zip'),
  );

const MAX_ZIP_BYTES = 2 ** 30;
const MAX_SCRIPT_BYTES = 2 * 2 ** 20;

const withLock = singleton('plugin-files', keyedMutex);
const contextOf = (id: string): string => `plugin-file:${id}:content`;

type Upload = Inspected &
  Pick<PluginFile, 'fileName' | 'sha256' | 'sizeBytes'> & { clusterId: string | null; content?: Buffer };

/** The same file keeps its id, so that a stored run finds a file that was lost and uploaded again. */
function store({ content, details, ...row }: Upload, actor: Actor): Promise<string> {
  const { clusterId, name, sha256: hash } = row;
  return db().$transaction(async (tx) => {
    const where = { clusterId, sha256: hash, ...(content && { name }) };
    const { id } = (await tx.pluginFile.findFirst({ where, select: { id: true } })) ?? { id: randomUUID() };
    const data = {
      ...row,
      details: details as object,
      contentSealed: content ? seal(content.toString('base64'), contextOf(id)) : null,
      createdAt: new Date(),
      createdBy: actor.userName,
    };
    await tx.pluginFile.upsert({ where: { id }, create: { id, ...data }, update: data });
    await writeAudit(tx, actor, {
      action: 'plugin.upload',
      ...about('plugin', id, row.fileName),
      // The hash of a short script would let its password be guessed.
      details: content ? { clusterId } : { sha256: hash },
    });
    return id;
  });
}

async function addZip(request: Request, fileName: string, actor: Actor): Promise<string> {
  const length = request.headers.get('content-length');
  const received = await receiveFile(bodyWithin(request, MAX_ZIP_BYTES), length ? Number(length) : undefined);
  const { path, ...measured } = received;
  try {
    const found = await inspectZip(path, fileName);
    return await withLock(received.sha256, async () => {
      await keepFile(received);
      return store({ ...found, ...measured, fileName, clusterId: null }, actor);
    });
  } finally {
    await rm(path, { force: true });
  }
}

/** Stores a request's body and returns its id. A module or script belongs to the cluster, and never reaches the disk unencrypted. */
export async function addPluginFile(
  request: Request,
  clusterId: string,
  fileName: string,
  actor: Actor,
): Promise<string> {
  if (/\.zip$/i.test(fileName)) return addZip(request, fileName, actor);
  const bytes = Buffer.from(await new Response(bodyWithin(request, MAX_SCRIPT_BYTES)).arrayBuffer());
  if (!/\.do[sm]$/i.test(fileName) || bytes.length === 0)
    throw new AppError('INVALID', {
      en: 'The file is empty, or its name does not end in .zip, .dos or .dom.',
      zh: '文件为空，或扩展名不是 .zip、.dos 或 .dom。',
    });
  const measured = { sha256: sha256(bytes), sizeBytes: bytes.length };
  return store({ ...inspectScript(bytes, fileName), ...measured, fileName, clusterId }, actor);
}

/** Returns all plugins and this cluster's modules and scripts, newest first. */
export async function listPluginFiles(clusterId: string): Promise<PluginFile[]> {
  const rows = await db().pluginFile.findMany({
    where: { OR: [{ clusterId }, { clusterId: null }] },
    omit: { contentSealed: true, clusterId: true },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
  });
  return rows.map(({ details, kind, createdAt, ...row }) => ({
    ...(details as FileDetails),
    ...row,
    kind: kind as PluginFile['kind'],
    createdAt: createdAt.toISOString(),
  }));
}

export const fileGone = (seen?: string): AppError =>
  new AppError('PLUGIN-FILE-GONE', {
    en: 'Deck no longer has the uploaded file.',
    zh: 'Deck 中已没有该上传文件。',
    seen,
    remedy: {
      en: 'Upload it again on the cluster’s Config → Plugins page, then repeat the operation.',
      zh: '请在集群的“配置 → 插件”页重新上传，然后重新执行操作。',
      targets: ['page plugins'],
    },
  });

/** Returns the path of a plugin's zip. Throws PLUGIN-FILE-GONE. */
export async function pluginZip(hash: string, fileName: string): Promise<string> {
  const path = await uploadedFile(hash);
  if (!existsSync(path)) throw fileGone(fileName);
  return path;
}

/** Returns the bytes of a module or script. Throws PLUGIN-FILE-GONE. */
export async function scriptContent(id: string): Promise<Buffer> {
  const row = await db().pluginFile.findUnique({ where: { id } });
  if (!row?.contentSealed) throw fileGone();
  return Buffer.from(unseal(row.contentSealed, contextOf(id)), 'base64');
}

/** Removes an upload from Deck. The hosts keep what was installed. */
export async function deletePluginFile({ id }: { id: string }, actor: Actor): Promise<void> {
  const { sha256: hash, kind, fileName } = await db().pluginFile.findUniqueOrThrow({ where: { id } });
  await withLock(hash, async () => {
    await db().$transaction(async (tx) => {
      await tx.pluginFile.delete({ where: { id } });
      await writeAudit(tx, actor, { action: 'plugin.delete', ...about('plugin', id, fileName) });
    });
    if (kind !== 'plugin') return;
    await rm(packagePath(`${hash}.zip`), { force: true });
    await unshareFile(hash);
  });
}

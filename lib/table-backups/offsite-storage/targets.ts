import 'server-only';
import { randomUUID } from 'node:crypto';
import { AppError } from '@/lib/core/errors/errors';
import { provideDirectory } from '@/lib/operations/deploy/options/deployed';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { secretMark } from '@/lib/platform/secrets/cipher';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { formatAgeKey, parseAgeKey } from './age-key';
import { checkLocation } from './check-location';
import { hasCode } from './errors';
import { savedTarget } from './saved-target';
import { Location, type S3Location, type TargetInput, type TargetRow } from './schemas';
import { checkClusters, requireUncontrolled, requireUnused } from './target-clusters';

export interface StorageTarget {
  id: string;
  name: string;
  location: Location;
  secretSealed: string | null;
  encryptionKeySealed: string | null;
  /** In MB/s. */
  rateLimit: number | null;
}

/** What a plan may know of a target. */
export type TargetName = Pick<StorageTarget, 'id' | 'name' | 'location'>;

const sealContext = (id: string): string => `offsite-target:${id}`;
const keyContext = (id: string): string => `${sealContext(id)}:encryptionKey`;

const clustersOf = ({ clusterIds }: { clusterIds: unknown }) => clusterIds as string[] | null;
const isUsableBy = (clusterId: string, row: { clusterIds: unknown }) =>
  clustersOf(row)?.includes(clusterId) ?? true;

/** With `clusterId`, a target of other clusters counts as missing. Throws NOT-FOUND. */
export async function targetById(id: string, clusterId?: string): Promise<StorageTarget> {
  const row = await db().offsiteTarget.findUnique({ where: { id }, omit: { createdAt: true } });
  if (row && (clusterId === undefined || isUsableBy(clusterId, row))) {
    const { clusterIds: _, ...target } = row;
    return { ...target, location: Location.parse(row.location) };
  }
  throw new AppError('NOT-FOUND', {
    en: 'This off-site target no longer exists, or this cluster may not use it.',
    zh: '该异地存储目标已不存在，或本集群无权使用。',
  });
}

/**
 * Returns the secret key. It is encrypted together with its endpoint and cannot be decrypted for any other. Throws
 * OFFSITE-KEY and SECRET-UNREADABLE.
 */
export function secretKeyFor(
  { id, secretSealed }: Pick<StorageTarget, 'id' | 'secretSealed'>,
  { endpoint }: S3Location,
): string {
  const saved =
    secretSealed && (JSON.parse(unseal(secretSealed, sealContext(id))) as { endpoint: string; key: string });
  if (saved && saved.endpoint === endpoint) return saved.key;
  throw new AppError('OFFSITE-KEY', {
    en: `Enter the secret key for ${endpoint}. Deck does not reuse a key that was saved for a different endpoint.`,
    zh: `请输入 ${endpoint} 的 Secret Key。Deck 不会沿用为其他 Endpoint 保存的密钥。`,
  });
}

/** Throws OFFSITE-ENCRYPTION-KEY. */
function secretIn(text: string): Uint8Array {
  const secret = parseAgeKey(text);
  if (secret) return secret;
  throw new AppError('OFFSITE-ENCRYPTION-KEY', {
    en: 'The encryption key is incomplete or mistyped.',
    zh: '加密密钥不完整或输入有误。',
    remedy: {
      en: 'Paste the whole key. It starts with AGE-SECRET-KEY-1 and has 74 characters.',
      zh: '请粘贴完整的密钥。密钥以 AGE-SECRET-KEY-1 开头，共 74 个字符。',
    },
  });
}

/** Returns the secret of a target's encryption key, if it has one. Throws SECRET-UNREADABLE. */
export const encryptionSecretOf = ({ id, encryptionKeySealed }: StorageTarget): Uint8Array | undefined =>
  encryptionKeySealed ? secretIn(unseal(encryptionKeySealed, keyContext(id))) : undefined;

/** A key that Deck can no longer decrypt may be entered again. */
function hasOtherKey(before: StorageTarget, after: StorageTarget): boolean {
  try {
    return String(encryptionSecretOf(before)) !== String(encryptionSecretOf(after));
  } catch (error) {
    return !(hasCode(error, 'SECRET-UNREADABLE') && after.encryptionKeySealed);
  }
}

/** A new key would make the known copies unreadable. */
async function requireNoCopies(targetId: string): Promise<void> {
  if ((await db().offsiteCopy.count({ where: { targetId } })) === 0) return;
  throw new AppError('OFFSITE-ENCRYPTION-FIXED', {
    en: 'You cannot change the encryption of a target that holds copies.',
    zh: '目标中已有副本，无法更改其加密设置。',
    remedy: {
      en: 'Add a target with a different prefix or directory, and choose it in the backup policy.',
      zh: '请添加一个使用其他前缀或目录的目标，并在备份策略中选用。',
    },
  });
}

/** Returns the target that a form describes, without saving it. Throws OFFSITE-LOCATION, OFFSITE-ENCRYPTION-KEY, OFFSITE-KEY and NOT-FOUND. */
export async function targetOf(input: TargetInput): Promise<StorageTarget> {
  const before = input.id
    ? await targetById(input.id)
    : { id: randomUUID(), secretSealed: null, encryptionKeySealed: null, rateLimit: null };
  const location = checkLocation(input.location);
  const { name, encryptionKey: key, rateLimit = before.rateLimit } = input;
  const newKey = typeof key === 'string' ? seal(formatAgeKey(secretIn(key)), keyContext(before.id)) : null;
  const encryptionKeySealed = key === undefined ? before.encryptionKeySealed : newKey;
  const target = { id: before.id, name, location, secretSealed: null, encryptionKeySealed, rateLimit };
  if (location.kind === 'host') {
    if (await db().host.findUnique({ where: { id: location.hostId }, select: { id: true } })) return target;
    throw new AppError('NOT-FOUND', {
      en: 'Choose a host from Deck’s list of hosts.',
      zh: '请从主机列表中选择一台主机。',
    });
  }
  const secret = { endpoint: location.endpoint, key: input.secretKey || secretKeyFor(before, location) };
  // A kept key is not sealed again, which would show as a change.
  const secretSealed = input.secretKey
    ? seal(JSON.stringify(secret), sealContext(before.id))
    : before.secretSealed;
  return { ...target, secretSealed };
}

/** Returns a location in one line. */
export async function addressOf(location: Location, client: Tx = db()): Promise<string> {
  if (location.kind === 's3')
    return [location.endpoint, location.bucket, location.prefix].filter(Boolean).join('/');
  const host = await client.host.findUnique({ where: { id: location.hostId }, select: { address: true } });
  return `${host?.address ?? '?'}:${location.directory}`;
}

/** Hosts behind one gateway share its address. */
const hostOf = ({ location }: Pick<StorageTarget, 'location'>): string =>
  location.kind === 'host' ? location.hostId : '';

async function audited(tx: Tx, id: string): Promise<object | undefined> {
  return (await listTargets(tx, id)).map(savedTarget)[0];
}

/** Creates or changes a target and returns its id. Throws OFFSITE-NAME, OFFSITE-ENCRYPTION-FIXED, OFFSITE-CLUSTERS, OFFSITE-IN-USE, OFFSITE-CONTROLLED and the errors of `targetOf`. */
export async function saveTarget(input: TargetInput, actor: Actor): Promise<string> {
  const { id, ...data } = await targetOf(input);
  const address = await addressOf(data.location);
  const before = input.id ? await targetById(id) : undefined;
  const hasMoved =
    before !== undefined &&
    (address !== (await addressOf(before.location)) || hostOf(before) !== hostOf(data));
  const keyChanged = before !== undefined && hasOtherKey(before, { id, ...data });
  if (keyChanged && !hasMoved) await requireNoCopies(id);
  if (hasMoved || keyChanged) await requireUncontrolled(id);
  const { clusterIds } = input;
  const stored = { ...data, ...(clusterIds !== undefined && { clusterIds: clusterIds ?? Prisma.DbNull }) };
  await db().$transaction(async (tx) => {
    const replaced = await audited(tx, id);
    if (clusterIds) await checkClusters(tx, id, clusterIds);
    if (await tx.offsiteTarget.findFirst({ where: { name: data.name, id: { not: id } } }))
      throw new AppError('OFFSITE-NAME', {
        en: `A target named ${data.name} already exists.`,
        zh: `名为 ${data.name} 的目标已存在。`,
      });
    await tx.offsiteTarget.upsert({ where: { id }, create: { id, ...stored }, update: stored });
    if (hasMoved) {
      await tx.offsiteCopy.deleteMany({ where: { targetId: id } });
      await tx.offsiteBadFile.deleteMany({ where: { targetId: id } });
    }
    // The change may be the fix for a failed copy, so the next attempt need not wait.
    await tx.offsiteAttempt.deleteMany({ where: { targetId: id } });
    await writeAudit(tx, actor, {
      action: input.id ? 'offsite-target.update' : 'offsite-target.create',
      ...about('offsite-target', id, data.name),
      details: {
        ...(keyChanged && { keyChanged }),
        ...(before && input.secretKey && { changed: ['secretKey'] }),
      },
      change: { before: replaced, after: await audited(tx, id) },
    });
  });
  if (data.location.kind === 'host')
    await provideDirectory(data.location.hostId, data.location.directory, actor);
  return id;
}

/** Removes a target from Deck but keeps its files. Throws OFFSITE-IN-USE and NOT-FOUND. */
export async function deleteTarget({ id }: { id: string }, actor: Actor): Promise<void> {
  const { name } = await targetById(id);
  await db().$transaction(async (tx) => {
    await requireUnused(tx, id, []);
    const before = await audited(tx, id);
    await tx.offsiteTarget.delete({ where: { id } });
    await writeAudit(tx, actor, {
      action: 'offsite-target.delete',
      ...about('offsite-target', id, name),
      change: { before, after: null },
    });
  });
}

/** Returns the targets that a cluster may use. */
export async function listTargetNames(
  clusterId: string,
  client: Tx = db(),
): Promise<{ id: string; name: string }[]> {
  const rows = await client.offsiteTarget.findMany({
    select: { id: true, name: true, clusterIds: true },
    orderBy: { name: 'asc' },
  });
  return rows.filter((row) => isUsableBy(clusterId, row)).map(({ id, name }) => ({ id, name }));
}

/** Returns all targets, or only the one with this id. */
export async function listTargets(client: Tx = db(), only?: string): Promise<TargetRow[]> {
  const clusters = await client.cluster.findMany({
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });
  const rows = await client.offsiteTarget.findMany({
    where: { id: only },
    select: {
      id: true,
      name: true,
      location: true,
      rateLimit: true,
      clusterIds: true,
      secretSealed: true,
      encryptionKeySealed: true,
      _count: { select: { copies: true } },
    },
    orderBy: { name: 'asc' },
  });
  return Promise.all(
    rows.map(async ({ id, name, rateLimit, _count, ...row }) => {
      const location = Location.parse(row.location);
      const address = await addressOf(location, client);
      const clusterIds = clustersOf(row);
      const isEncrypted = row.encryptionKeySealed !== null;
      return {
        id,
        name,
        location,
        address,
        copies: _count.copies,
        isEncrypted,
        secretMark: secretMark(row.secretSealed, row.encryptionKeySealed),
        rateLimit,
        clusterIds,
        clusterNames:
          clusterIds && clusters.filter((each) => clusterIds.includes(each.id)).map((each) => each.name),
      };
    }),
  );
}

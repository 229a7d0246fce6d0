import 'server-only';
import { randomUUID } from 'node:crypto';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import { AppError } from '@/lib/errors';
import { seal, unseal } from '@/lib/secrets/seal';
import { checkLocation } from './check-location';
import { Location, type S3Location, type TargetInput, type TargetRow } from './schemas';

export interface Target {
  id: string;
  name: string;
  location: Location;
  secretSealed: string | null;
}

const sealContext = (id: string): string => `offsite-target:${id}`;

/** Throws NOT-FOUND. */
export async function targetById(id: string): Promise<Target> {
  const row = await db().offsiteTarget.findUnique({ where: { id } });
  if (row)
    return { id, name: row.name, location: Location.parse(row.location), secretSealed: row.secretSealed };
  throw new AppError('NOT-FOUND', {
    en: 'This off-site target no longer exists.',
    zh: '该异地存储目标已不存在。',
  });
}

/**
 * Returns the secret key. It is encrypted together with its endpoint and cannot be decrypted for any other. Throws
 * OFFSITE-KEY and SECRET-UNREADABLE.
 */
export function secretKeyFor(
  { id, secretSealed }: Pick<Target, 'id' | 'secretSealed'>,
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

/** Returns the target that a form describes, without saving it. Throws OFFSITE-LOCATION, OFFSITE-KEY and NOT-FOUND. */
export async function targetOf(input: TargetInput): Promise<Target> {
  const before = input.id ? await targetById(input.id) : { id: randomUUID(), secretSealed: null };
  const location = checkLocation(input.location);
  const target = { id: before.id, name: input.name, location, secretSealed: null };
  if (location.kind === 'host') {
    if (await db().host.findUnique({ where: { id: location.hostId }, select: { id: true } })) return target;
    throw new AppError('NOT-FOUND', {
      en: 'Choose a host that is listed on the Hosts page.',
      zh: '请从主机列表中选择一台主机。',
    });
  }
  const secret = { endpoint: location.endpoint, key: input.secretKey || secretKeyFor(before, location) };
  return { ...target, secretSealed: seal(JSON.stringify(secret), sealContext(before.id)) };
}

/** Returns a location in one line. */
export async function addressOf(location: Location): Promise<string> {
  if (location.kind === 's3')
    return [location.endpoint, location.bucket, location.prefix].filter(Boolean).join('/');
  const host = await db().host.findUnique({ where: { id: location.hostId }, select: { address: true } });
  return `${host?.address ?? '?'}:${location.directory}`;
}

/** Creates or changes a target and returns its id. Throws OFFSITE-NAME and the errors of `targetOf`. */
export async function saveTarget(input: TargetInput, actor: Actor): Promise<string> {
  const { id, ...data } = await targetOf(input);
  const address = await addressOf(data.location);
  const hasMoved = input.id !== undefined && address !== (await addressOf((await targetById(id)).location));
  await db().$transaction(async (tx) => {
    if (await tx.offsiteTarget.findFirst({ where: { name: data.name, id: { not: id } } }))
      throw new AppError('OFFSITE-NAME', {
        en: `A target named ${data.name} already exists.`,
        zh: `名为 ${data.name} 的目标已存在。`,
      });
    await tx.offsiteTarget.upsert({ where: { id }, create: { id, ...data }, update: data });
    if (hasMoved) await tx.offsiteCopy.deleteMany({ where: { targetId: id } });
    // The change may be the fix for a failed copy, so the next attempt need not wait.
    await tx.offsiteAttempt.deleteMany({ where: { targetId: id } });
    await writeAudit(tx, actor, {
      action: input.id ? 'offsite-target.update' : 'offsite-target.create',
      ...about('offsite-target', id, data.name),
      details: { address },
    });
  });
  return id;
}

/** Removes a target from Deck but keeps its files. Throws OFFSITE-IN-USE and NOT-FOUND. */
export async function deleteTarget({ id }: { id: string }, actor: Actor): Promise<void> {
  const { name } = await targetById(id);
  await db().$transaction(async (tx) => {
    const policy = await tx.backupPolicy.findFirst({
      where: { offsiteTargetId: id },
      select: { name: true, cluster: { select: { name: true } } },
      orderBy: { createdAt: 'asc' },
    });
    if (policy)
      throw new AppError('OFFSITE-IN-USE', {
        en: `Backup policy ${policy.name} of cluster ${policy.cluster.name} uses this target. Remove the target from that policy first.`,
        zh: `集群 ${policy.cluster.name} 的备份策略 ${policy.name} 正在使用该目标。请先从策略中移除该目标。`,
      });
    await tx.offsiteTarget.delete({ where: { id } });
    await writeAudit(tx, actor, { action: 'offsite-target.delete', ...about('offsite-target', id, name) });
  });
}

export function listTargetNames(): Promise<{ id: string; name: string }[]> {
  return db().offsiteTarget.findMany({ select: { id: true, name: true }, orderBy: { name: 'asc' } });
}

export async function listTargets(): Promise<TargetRow[]> {
  const rows = await db().offsiteTarget.findMany({
    select: { id: true, name: true, location: true, _count: { select: { copies: true } } },
    orderBy: { name: 'asc' },
  });
  return Promise.all(
    rows.map(async ({ id, name, _count, ...row }) => {
      const location = Location.parse(row.location);
      return { id, name, location, address: await addressOf(location), copies: _count.copies };
    }),
  );
}

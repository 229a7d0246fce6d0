import 'server-only';
import { randomBytes, randomUUID } from 'node:crypto';
import { refusalOf } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { targetFor } from '@/lib/inventory/hosts/target';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext } from '@/lib/runs/action';
import { directoryFindings } from '@/lib/table-backups/restore-points/identity';
import { EncryptedStore } from './encrypted-store';
import { notVerified, unreachable } from './errors';
import { HostStore } from './host-store';
import { RateLimit } from './rate-limit';
import { removalNotes } from './removal-notes';
import { S3Client } from './s3-client';
import { S3Store } from './s3-store';
import type { TargetInput } from './schemas';
import { type Removal, type Store, writeWhole } from './store';
import { addressOf, encryptionSecretOf, type StorageTarget, secretKeyFor, targetOf } from './targets';

/** `raw` is the store without its encryption. */
type Work<T> = (store: Store, raw: Store) => Promise<T>;

export type Connector = Pick<ActionContext, 'signal' | 'connect'>;

/** All transfers of a target share one limit, which follows the setting that was read last. */
function limitOf({ id, rateLimit }: StorageTarget): RateLimit {
  const limit = singleton(`offsite-rate-limit ${id}`, () => new RateLimit());
  limit.bytesPerSecond = (rateLimit ?? Number.POSITIVE_INFINITY) * 2 ** 20;
  return limit;
}

/** Opens a target for the duration of `work`. Throws BACKUP-DIRECTORY-CHANGED for an empty mount point, and if `unattended` also for another disk. */
export async function withStore<T>(
  target: StorageTarget,
  {
    signal,
    connect,
    retryMs,
    unattended,
    limit = limitOf(target),
  }: Connector & { retryMs?: number[]; limit?: RateLimit; unattended?: boolean },
  work: Work<T>,
): Promise<T> {
  const { location } = target;
  const secret = encryptionSecretOf(target);
  const use = (raw: Store): Promise<T> => work(secret ? new EncryptedStore(raw, secret) : raw, raw);
  if (location.kind === 'host') {
    const conn = await connect(location.hostId);
    const changed = await directoryFindings(conn, location, { signal, readOnly: !unattended });
    if (changed.length > 0) throw refusalOf(changed);
    return use(new HostStore(conn, location.directory, signal, '077', limit));
  }
  const client = new S3Client(location, secretKeyFor(target, location), signal, retryMs, limit);
  try {
    return await use(new S3Store(client, location.prefix));
  } finally {
    await client.close();
  }
}

/** Lets work outside a run connect to hosts, and closes the connections afterwards. */
export async function withConnector<T>(
  signal: AbortSignal,
  work: (connector: Connector) => Promise<T>,
): Promise<T> {
  const open = new Map<string, HostConnection>();
  const connect = async (hostId: string): Promise<HostConnection> => {
    const conn =
      open.get(hostId) ?? (await connectHost(await targetFor(hostId), { timeoutMs: 20_000, signal }));
    open.set(hostId, conn);
    return conn;
  };
  try {
    return await work({ signal, connect });
  } finally {
    for (const conn of open.values()) conn.close();
  }
}

/** Opens a target while a user waits: with one deadline for all of `work`, and without retries or a rate limit. */
export async function withStoreBriefly<T>(
  target: StorageTarget,
  timeoutMs: number,
  work: Work<T>,
): Promise<T> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    return await withConnector(signal, (connector) =>
      withStore(target, { ...connector, retryMs: [], limit: new RateLimit() }, work),
    );
  } catch (error) {
    throw signal.aborted ? unreachable(`not finished within ${timeoutMs / 1000} s`) : error;
  }
}

/** Two files on pages of one show whether the storage can list a large folder. */
async function tryFiles(store: Store): Promise<Removal> {
  const directory = `test-${randomUUID()}`;
  const paths = [`${directory}/1`, `${directory}/2`];
  try {
    const files = [];
    for (const path of paths) files.push(await writeWhole(store, path, randomBytes(1024)));
    const listing = await store.list(directory, 1);
    const bad = [...files.filter(({ path }) => !listing.has(path)), ...(await store.findDamaged(files))];
    if (bad.length > 0) throw notVerified(bad);
  } catch (error) {
    await store.remove(paths).catch(() => {});
    throw error;
  }
  return store.remove(paths);
}

async function sameHostNotes({ location }: StorageTarget): Promise<Text[]> {
  if (location.kind !== 'host') return [];
  const clusters = await db().cluster.findMany({
    where: { hosts: { some: { hostId: location.hostId } } },
    select: { name: true },
    orderBy: { name: 'asc' },
  });
  return clusters.map(({ name }) => ({
    en: `${name} runs on this host, so its copies here do not count as off-site.`,
    zh: `${name} 运行在该主机上，因此它存放于此的副本不算异地副本。`,
  }));
}

/** Writes, lists, reads and deletes small files in a target that need not be saved yet. Returns warnings. Throws the error of the first step that fails. */
export async function testTarget(input: TargetInput, actor: Actor): Promise<Text[]> {
  const target = await targetOf(input);
  let outcome: 'ok' | 'failed' = 'failed';
  try {
    const { refused, isVersioned } = await withStoreBriefly(target, 30_000, tryFiles);
    outcome = 'ok';
    return [
      ...removalNotes({ isProtected: refused.length > 0, isVersioned }),
      ...(await sameHostNotes(target)),
    ];
  } finally {
    await writeAudit(db(), actor, {
      action: 'offsite-target.test',
      outcome,
      details: { address: await addressOf(target.location) },
      ...about('offsite-target', target.id, target.name),
    });
  }
}

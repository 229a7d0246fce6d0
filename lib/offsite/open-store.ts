import 'server-only';
import { randomBytes, randomUUID } from 'node:crypto';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import { targetFor } from '@/lib/hosts/target';
import type { ActionContext } from '@/lib/runs/action';
import { connectHost } from '@/lib/ssh/connect';
import type { HostConnection } from '@/lib/ssh/types';
import { HostStore } from './host-store';
import { S3Client, unreachable } from './s3-client';
import { S3Store } from './s3-store';
import type { TargetInput } from './schemas';
import { type Store, writeWhole } from './store';
import { addressOf, secretKeyFor, type Target, targetOf } from './targets';
import { notVerified } from './upload';

type Work<T> = (store: Store) => Promise<T>;

/** Opens a target for the duration of `work`, in a step of a run. */
export async function withStore<T>(
  target: Target,
  { signal, connect, retryMs }: Pick<ActionContext, 'signal' | 'connect'> & { retryMs?: number[] },
  work: Work<T>,
): Promise<T> {
  const { location } = target;
  if (location.kind === 'host')
    return work(new HostStore(await connect(location.hostId), location.directory, signal));
  const client = new S3Client(location, secretKeyFor(target, location), signal, retryMs);
  try {
    return await work(new S3Store(client, location.prefix));
  } finally {
    await client.close();
  }
}

/** Opens a target while a user waits: with one deadline for all of `work`, and without retries. */
export async function withStoreBriefly<T>(target: Target, timeoutMs: number, work: Work<T>): Promise<T> {
  const signal = AbortSignal.timeout(timeoutMs);
  let conn: HostConnection | undefined;
  const connect = async (hostId: string): Promise<HostConnection> => {
    conn = await connectHost(await targetFor(hostId), { timeoutMs: 20_000, signal });
    return conn;
  };
  try {
    return await withStore(target, { signal, connect, retryMs: [] }, work);
  } catch (error) {
    throw signal.aborted ? unreachable(`not finished within ${timeoutMs / 1000} s`) : error;
  } finally {
    conn?.close();
  }
}

/** Writes, lists, reads and deletes a small file in a target that need not be saved yet. Throws the error of the first step that fails. */
export async function testTarget(input: TargetInput, actor: Actor): Promise<void> {
  const target = await targetOf(input);
  let outcome: 'ok' | 'failed' = 'failed';
  try {
    await withStoreBriefly(target, 30_000, async (store) => {
      const file = await writeWhole(store, `test/${randomUUID()}`, randomBytes(1024));
      const isWhole =
        (await store.list('test')).has(file.path) && (await store.findDamaged([file])).length === 0;
      await store.remove([file.path]);
      if (!isWhole) throw notVerified([file]);
    });
    outcome = 'ok';
  } finally {
    await writeAudit(db(), actor, {
      ...{ action: 'offsite-target.test', outcome, details: { address: await addressOf(target.location) } },
      ...about('offsite-target', target.id, target.name),
    });
  }
}

/** A running backup locks the data it copies against writers. The node that manages the writers' queue also manages these locks. */
import { randomUUID } from 'node:crypto';
import { ScriptError } from '../errors.ts';
import type { NodeHost } from '../host.ts';

/** A part of a database. An absent list means all. */
export interface Extent {
  url: string;
  tables?: string[];
  partitions?: string[];
}
interface Lock extends Extent {
  owner: string;
  alias: string;
}

const json = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const meet = (a?: string[], b?: string[]): boolean => !a || !b || a.some((item) => b.includes(item));
const overlap = (a: Extent, b: Extent): boolean =>
  a.url === b.url && meet(a.tables, b.tables) && meet(a.partitions, b.partitions);

const conflict = (url: string): ScriptError =>
  new ScriptError(
    `<ChunkInTransaction>The chunks of [${url}] are currently locked and in use by another transaction. RefId:S00002`,
  );

/** Registers the handlers for the calls below. Returns a function that releases a dead node's locks. */
export function registerBackupLocks(host: NodeHost, openChunks: () => Set<string>): (alias: string) => void {
  let locks: Lock[] = [];
  const on = <Q>(method: string, handler: (request: Q) => unknown): void =>
    host.onRpc(method, async (body) => json(handler(JSON.parse(body.toString()) as Q) ?? null));
  on('backup.locked', (extent: Extent) => locks.some((lock) => overlap(lock, extent)));
  on('backup.written', (ids: string[]) => [...openChunks()].some((id) => ids.includes(id)));
  on('backup.lock', (lock: Lock) => locks.push(lock));
  on('backup.unlock', (owner: string) => {
    locks = locks.filter((lock) => lock.owner !== owner);
  });
  return (alias) => {
    locks = locks.filter((lock) => lock.alias !== alias);
  };
}

async function ask(host: NodeHost, method: string, request: unknown): Promise<unknown> {
  // If the lock keeper is down, its locks are gone too.
  const answer = await host
    .lockKeeper()
    .then((keeper) => host.rpc(keeper, method, json(request)))
    .catch(() => json(null));
  return JSON.parse(answer.toString());
}

/** Fails with S00002 while a backup holds any of this. */
export async function requireUnlocked(host: NodeHost, extent: Extent): Promise<void> {
  if (await ask(host, 'backup.locked', extent)) throw conflict(extent.url);
}

/** Fails with S00002 while one of these chunks is being written. */
export async function requireUnwritten(host: NodeHost, url: string, ids: string[]): Promise<void> {
  if (await ask(host, 'backup.written', ids)) throw conflict(url);
}

/** Takes the backup lock and returns a function that releases it. The caller must hold the write lock. */
export async function lockForBackup(host: NodeHost, extent: Extent): Promise<() => Promise<unknown>> {
  await requireUnlocked(host, extent);
  const owner = randomUUID();
  await ask(host, 'backup.lock', { ...extent, owner, alias: host.alias } satisfies Lock);
  return () => ask(host, 'backup.unlock', owner);
}

import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Lease, setLease } from '@/lib/core/access/lease';
import { dataPath, env } from '@/lib/core/env';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { type Instance, LeaseStore, type LeaseView } from '@/lib/platform/db/postgresql/lease-store';
import { markOf, readKey } from '@/lib/platform/secrets/key-file';
import { keyFile } from '@/lib/platform/secrets/seal';
import { checkDatabaseSoon, noteDatabaseDown } from './database-outage';
import { thisInstance } from './instance';
import { type Notice, showNotice } from './notice';
import { openOutage, recordOutage } from './outage-record';
import { elapsedMs, installSelfFence } from './self-fence';
import { LEASE_MS, POLL_MS, RENEW_MS, WORK_MS } from './timing';

/** This process as the active Deck. */
export interface Term {
  self: Instance;
  /** The Deck that was active before. */
  previous?: Instance;
  /** The database's time, which all Decks share. */
  now(): Promise<number>;
  /** Starts serving the console. */
  open(): void;
  /** Lets a standby take over at once. Call it last before exiting. */
  release(): Promise<void>;
}

/** A standby with the wrong key must fail now, not at the failover. */
function requireSameKey({ keyMark }: LeaseView): void {
  if (keyMark === undefined || env().DECK_NEW_KEY === '1') return;
  // An interrupted rotation is finished when this Deck becomes active.
  const keys = [keyFile(), `${keyFile()}.next`].map(readKey);
  if (keys.some((key) => key && markOf(key) === keyMark)) return;
  throw new AppError('SECRET-KEY-OTHER', {
    en: `The encryption key file ${keyFile()} is missing, or does not match the database that the active and standby Deck servers share. Copy the key file from the other server to this one, then start Deck again.`,
    zh: `密钥文件 ${keyFile()} 不存在，或与 Deck 自身的数据库不匹配。请从另一台 Deck 服务器复制密钥文件，然后重新启动本 Deck。`,
  });
}

/** Returns a function that shows a notice and logs each change once. */
function reporter(): (notice: Notice, line: string) => void {
  let last = '';
  return (notice, line) => {
    showNotice(notice);
    if (line !== last) logger()[notice.state === 'no-database' ? 'error' : 'info'](line);
    last = line;
  };
}

async function awaitLease(store: LeaseStore, self: Instance) {
  const report = reporter();
  let backAt: number | undefined;
  for (; ; await sleep(POLL_MS)) {
    try {
      const view = await store.read(dataPath());
      requireSameKey(view);
      const askedAt = elapsedMs();
      backAt ??= askedAt;
      const lease = view.isHeld ? undefined : await store.acquire(self, LEASE_MS);
      // There is no gap before the first start, nor while another Deck has kept renewing its lease.
      // A database that hung still executes the last renewal of a Deck that has given up since.
      const isCovered = !view.holder || (view.isHeld && askedAt - backAt > LEASE_MS + WORK_MS);
      if (isCovered && openOutage()) recordOutage(undefined);
      if (lease) return { lease, askedAt, previous: view.holder };
      // After a crash, the lease may still be that of this Deck's earlier process.
      if (view.holder && JSON.stringify(view.holder) !== JSON.stringify(self))
        report(
          { state: 'standby', active: view.holder, metricsToken: view.metricsToken },
          `standby; the active Deck is ${view.holder.name}`,
        );
      else report({ state: 'starting' }, 'waiting for the lease of an earlier process to end');
    } catch (error) {
      if (!isAppError(error) || !error.cause) throw error;
      report({ state: 'no-database', error }, `${error.text.en} / ${error.text.zh}`);
      backAt = undefined;
      void noteDatabaseDown(error);
    }
  }
}

/** Renews the lease until `stop` is called. The process exits if the lease expires. */
function keepLease(store: LeaseStore, lease: Lease, askedAt: number, onChange: (failure?: Error) => void) {
  const fence = installSelfFence(askedAt + WORK_MS);
  let isStopped = false;
  let renewing = Promise.resolve();
  const renew = async (): Promise<void> => {
    const sentAt = elapsedMs();
    let failure: Error | undefined;
    const isHeld = await store.extend(lease, LEASE_MS).catch((error: Error) => {
      failure = error;
      logger().error(error.message);
      void noteDatabaseDown(error);
      return undefined;
    });
    if (isHeld === false) fence.trip('another Deck has become active');
    if (isHeld) fence.allowUntil(sentAt + WORK_MS);
    if (openOutage()) checkDatabaseSoon();
    onChange(failure);
    schedule(isHeld ? RENEW_MS : POLL_MS);
  };
  const schedule = (inMs: number) =>
    setTimeout(() => {
      if (!isStopped) renewing = renew();
    }, inMs).unref();
  schedule(RENEW_MS);
  return {
    stop: () => {
      isStopped = true;
      return renewing;
    },
  };
}

/** Serves the standby page until this process is the active Deck, then migrates the database. Throws if waiting cannot help. */
export async function becomeActive(): Promise<Term> {
  const store = new LeaseStore(process.cwd());
  const self = thisInstance();
  showNotice({ state: 'starting' });
  const { lease, askedAt, previous } = await awaitLease(store, self);
  showNotice({ state: 'starting' });
  setLease(lease);
  let isOpen = false;
  const show = (error?: Error): void => {
    if (error) showNotice({ state: 'no-database', error });
    else showNotice(isOpen ? undefined : { state: 'starting' });
  };
  const keeper = keepLease(store, lease, askedAt, show);
  await store.migrate(dataPath());
  return {
    self,
    ...(previous && { previous }),
    now: () => store.now(),
    open: () => {
      isOpen = true;
      show();
    },
    release: async () => {
      await keeper.stop();
      await store.extend(lease, 0).catch(() => {});
    },
  };
}

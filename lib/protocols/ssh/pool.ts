import { untilAborted } from '@/lib/core/async/until-aborted';
import { connectHost } from './connect';
import { cancelled } from './errors';
import type { ConnectOptions, HostConnection, SshTarget } from './types';

interface Entry {
  connection: Promise<HostConnection>;
  users: number;
  target: SshTarget;
  idle?: NodeJS.Timeout;
}

/** Keeps one shared connection per host and user, and closes it when idle. */
export class SshPool {
  private readonly entries = new Map<string, Entry>();
  private readonly idleMs: number;

  /** `idleMs`: how long an unused connection is kept; default 30 s. */
  constructor({ idleMs = 30_000 }: { idleMs?: number } = {}) {
    this.idleMs = idleMs;
  }

  /**
   * Returns the connection to a host, opening one if there is none or it was lost. Its `close()` only releases this
   * use. Throws as `connectHost`.
   */
  async get(target: SshTarget, options: ConnectOptions): Promise<HostConnection> {
    const key = `${target.username}@${target.address}:${target.port}`;
    const entry = this.usable(key, target) ?? this.open(key, target, options);
    clearTimeout(entry.idle);
    entry.users++;
    try {
      const { signal } = options;
      const left = () => cancelled(target.address, 'connect');
      const connection = await (signal ? untilAborted(entry.connection, signal, left) : entry.connection);
      if (connection.alive) return lease(connection, () => this.release(key, entry));
    } catch (error) {
      this.release(key, entry);
      throw error;
    }
    this.release(key, entry);
    this.forget(key, entry);
    return this.get(target, options);
  }

  /** Closes every connection, including those in use. */
  closeAll(): void {
    for (const [key, entry] of this.entries) {
      this.forget(key, entry);
      closeQuietly(entry);
    }
  }

  /** A connection made with a different password, key or pinned fingerprint cannot be reused for this target. */
  private usable(key: string, target: SshTarget): Entry | undefined {
    const entry = this.entries.get(key);
    if (!entry || JSON.stringify(entry.target) === JSON.stringify(target)) return entry;
    this.forget(key, entry);
    if (entry.users === 0) closeQuietly(entry);
    return undefined;
  }

  private open(key: string, target: SshTarget, options: ConnectOptions): Entry {
    // The first caller may abort while others are still waiting.
    const connection = connectHost(target, { ...options, signal: undefined });
    const entry: Entry = { connection, users: 0, target: { ...target } };
    this.entries.set(key, entry);
    entry.connection.catch(() => this.forget(key, entry));
    return entry;
  }

  private release(key: string, entry: Entry): void {
    entry.users--;
    if (entry.users > 0) return;
    const close = () => {
      this.forget(key, entry);
      closeQuietly(entry);
    };
    if (this.entries.get(key) === entry && this.idleMs > 0)
      entry.idle = setTimeout(close, this.idleMs).unref();
    else close();
  }

  private forget(key: string, entry: Entry): void {
    clearTimeout(entry.idle);
    if (this.entries.get(key) === entry) this.entries.delete(key);
  }
}

function closeQuietly({ connection }: Entry): void {
  connection.then(
    (open) => open.close(),
    () => {},
  );
}

/** One use of a shared connection. */
function lease(connection: HostConnection, giveBack: () => void): HostConnection {
  let returned = false;
  return {
    ...connection,
    get alive() {
      return !returned && connection.alive;
    },
    close() {
      if (returned) return;
      returned = true;
      giveBack();
    },
  };
}

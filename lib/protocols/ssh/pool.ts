import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors/errors';
import { connectHost } from './connect';
import { carriers } from './dial';
import { cancelled } from './errors';
import { lease, type Refusals } from './lease';
import { hostScope, pausedError } from './logins';
import { unreachable } from './network-errors';
import type { ConnectOptions, HostConnection, SshTarget } from './types';

/** An open connection outlives a revoked key, so only a new login shows that Deck can still sign in. */
const MAX_AGE_MS = 3_600_000;
/** Less than the shortest deadline of a command, which includes this wait for a free session. */
const PATIENCE_MS = 2000;

interface Entry {
  connection: Promise<HostConnection>;
  /** The same, once it is open. */
  opened?: HostConnection;
  /** The deadline of its login. */
  timeoutMs: number;
  /** As `performance.now()`. */
  since: number;
  users: number;
  target: SshTarget;
  refusals: Refusals;
  idle?: NodeJS.Timeout;
}

export interface PoolOptions extends ConnectOptions {
  /** Asks sudo again for what it has refused on this connection. */
  retrySudo?: boolean;
}

/** Returns a host and its jump hosts. */
const routeOf = (target: SshTarget | undefined): SshTarget[] =>
  target ? [target, ...routeOf(target.via)] : [];

/** Keeps one shared connection per host for at most an hour, and closes it when idle. */
export class SshPool {
  private readonly entries = new Map<string, Entry>();
  private readonly idleMs: number;
  private readonly kept = new Set<Entry>();
  private readonly broken = new Set<string>();
  private keeping = { hosts: 0, idleMs: 0 };

  /** `idleMs`: how long an unused connection is kept; default 30 s. */
  constructor({ idleMs = 30_000 }: { idleMs?: number } = {}) {
    this.idleMs = idleMs;
  }

  /**
   * Gives this many connections a longer idle time. Further hosts displace none of them: rounds visit the hosts in
   * turn, so each would be displaced just before its next use.
   */
  keep(limits: { hosts: number; idleMs: number }): void {
    this.keeping = limits;
  }

  /**
   * Returns the connection to a host, opening one if there is none or it was lost. Its `close()` only releases this
   * use. Throws as `connectHost`.
   */
  async get(target: SshTarget, options: PoolOptions): Promise<HostConnection> {
    const key = routeOf(target).map(hostScope).join(' ');
    const entry = this.usable(key, target) ?? this.open(key, target, options);
    clearTimeout(entry.idle);
    entry.users++;
    const release = () => this.release(key, entry);
    try {
      const connection = await awaitLogin(entry, options);
      if (connection.alive)
        return lease(connection, { refusals: entry.refusals, retrySudo: options.retrySudo }, release);
    } catch (error) {
      // The login may have been that of a caller with less time.
      const isLate = isAppError(error) && ['SSH-TIMEOUT', 'SSH-UNREACHABLE'].includes(error.code);
      const timeoutMs = options.timeoutMs - entry.timeoutMs;
      release();
      if (isLate && timeoutMs > 0) return this.get(target, { ...options, timeoutMs });
      throw error;
    }
    this.forget(key, entry);
    release();
    return this.get(target, options);
  }

  /** Makes the next use of these hosts sign in again, also to their jump hosts. Work in progress keeps its connection. */
  renew(hosts: Pick<SshTarget, 'address' | 'port'>[]): void {
    const scopes = new Set(hosts.map(hostScope));
    const routes = new Set(scopes);
    for (const [key, entry] of this.entries) {
      if (!scopes.has(hostScope(entry.target))) continue;
      for (const hop of routeOf(entry.target)) routes.add(hostScope(hop));
      this.retire(key, entry);
    }
    carriers().renew((host) => routes.has(hostScope(host)));
  }

  /** Returns the addresses at which a login has failed, or a connection was lost, since the last call. */
  takeBroken(): string[] {
    for (const [key, entry] of this.entries) {
      if (entry.opened?.alive !== false) continue;
      this.broken.add(entry.target.address);
      this.retire(key, entry);
    }
    const addresses = [...this.broken];
    this.broken.clear();
    return addresses;
  }

  /** Closes every connection, including those in use. */
  closeAll(): void {
    for (const [key, entry] of this.entries) {
      this.forget(key, entry);
      closeQuietly(entry);
    }
  }

  /** A connection must not hide that the credential or pinned key has changed, or that another login was rejected. */
  private usable(key: string, target: SshTarget): Entry | undefined {
    const entry = this.entries.get(key);
    if (!entry) return undefined;
    const isCurrent =
      performance.now() - entry.since < MAX_AGE_MS &&
      JSON.stringify(entry.target) === JSON.stringify(target) &&
      !routeOf(target).some((hop) => pausedError('ssh', hop));
    if (isCurrent) return entry;
    this.retire(key, entry);
    return undefined;
  }

  private open(key: string, target: SshTarget, { timeoutMs }: ConnectOptions): Entry {
    const jumps = routeOf(target.via).map(hostScope);
    carriers().renew((host) => jumps.includes(hostScope(host)), MAX_AGE_MS);
    const entry: Entry = {
      // Without the signal: the first caller may abort while others are still waiting.
      connection: connectHost(target, { timeoutMs, patienceMs: PATIENCE_MS }),
      timeoutMs,
      since: performance.now(),
      users: 0,
      target: { ...target },
      refusals: new Map(),
    };
    this.entries.set(key, entry);
    entry.connection.then(
      (opened) => {
        entry.opened = opened;
      },
      () => {
        this.broken.add(target.address);
        this.forget(key, entry);
      },
    );
    return entry;
  }

  private release(key: string, entry: Entry): void {
    entry.users--;
    if (entry.users > 0) return;
    if (this.entries.get(key) !== entry) {
      closeQuietly(entry);
      return;
    }
    if (this.kept.size < this.keeping.hosts) this.kept.add(entry);
    const idleMs = this.kept.has(entry) ? this.keeping.idleMs : this.idleMs;
    entry.idle = setTimeout(() => this.retire(key, entry), idleMs).unref();
  }

  private retire(key: string, entry: Entry): void {
    this.forget(key, entry);
    if (entry.users === 0) closeQuietly(entry);
  }

  private forget(key: string, entry: Entry): void {
    clearTimeout(entry.idle);
    this.kept.delete(entry);
    if (this.entries.get(key) === entry) this.entries.delete(key);
  }
}

/** A caller keeps its own deadline, even if the login in progress has a later one. */
function awaitLogin(entry: Entry, { timeoutMs, signal }: ConnectOptions): Promise<HostConnection> {
  const { address, port } = entry.target;
  const late = () => unreachable(address, port, { seen: 'timed out', systemError: 'ETIMEDOUT' });
  const login =
    timeoutMs < entry.timeoutMs
      ? untilAborted(entry.connection, AbortSignal.timeout(timeoutMs), late)
      : entry.connection;
  return signal ? untilAborted(login, signal, () => cancelled(address, 'connect')) : login;
}

function closeQuietly({ connection }: Entry): void {
  connection.then(
    (open) => open.close(),
    () => {},
  );
}

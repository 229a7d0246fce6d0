import type { Client } from 'ssh2';
import { noSession } from './session-errors';

/** Enough for the eight commands that may run at once, and for those that kill them. */
const MAX_CONNECTIONS = 12;
/** After a host has refused another connection, sessions take turns for this long. */
const REDIAL_MS = 5000;
/** With two connections, one long command does not hold up the others. */
const WITHOUT_WAITING = 2;

interface Connection {
  client: Client;
  /** Sessions that the host counts, including those that are closing. */
  sessions: number;
  closing: number;
  /** The host's MaxSessions, once it has refused a session. */
  limit: number;
}

/** Opens a session, and calls `closed` when its channel has closed. */
type Open<T> = (client: Client, closed: () => void) => Promise<T>;

/**
 * Spreads the sessions of one link over as few SSH connections as the host's MaxSessions allows. Additional
 * connections stay open until `end`, because closing one ends its login session and what was started in it.
 */
export class Sessions {
  private readonly connections: Connection[] = [];
  private readonly waiting = new Set<() => void>();
  /** The last limit that the host has shown. New connections start with it. */
  private limit = Number.POSITIVE_INFINITY;
  private hasOpened = false;
  private isDialling = false;
  private dialFailure?: { error: unknown; at: number };
  private isEnded = false;

  constructor(
    first: Client,
    private readonly host: {
      address: string;
      dial(): Promise<Client>;
      onLost(reason: string): void;
      onLimit(limit: number): void;
    },
    /** How long a session waits for its turn before it causes a third or later login. */
    private readonly patienceMs = 0,
  ) {
    this.add(first);
  }

  /** Opens a session on a connection that has room for it. Throws SSH-NO-SESSION, or the signal's reason. */
  async open<T>(start: Open<T>, signal: AbortSignal): Promise<T> {
    const patientUntil = performance.now() + this.patienceMs;
    for (;;) {
      signal.throwIfAborted();
      const free = this.connections.find(({ sessions, limit }) => sessions < limit);
      if (!free) {
        await this.makeRoom(signal, patientUntil);
        continue;
      }
      const others = free.sessions++;
      try {
        const opened = await start(free.client, () => this.release(free));
        this.hasOpened = true;
        this.wake();
        return opened;
      } catch (error) {
        free.sessions--;
        this.wake();
        if (!isRefusal(error)) {
          // The host did open a channel. If ssh2 has left it open, the next refusal lowers the limit.
          this.hasOpened = true;
          throw error;
        }
        if (others === 0 && !this.hasOpened) throw noSession(this.host.address, error);
        free.limit = Math.min(free.limit, others);
        this.limit = Math.max(1, free.limit);
        this.host.onLimit(this.limit);
      }
    }
  }

  /** Closes all connections. */
  end(): void {
    this.isEnded = true;
    for (const { client } of this.connections.splice(0)) client.end().destroy();
    this.wake();
  }

  private add(client: Client): void {
    const connection = { client, sessions: 0, closing: 0, limit: this.limit };
    let reason = 'connection closed by the host';
    client.on('error', (error) => {
      reason = /keepalive/i.test(error.message) ? 'no answer for about 7 s' : error.message;
    });
    client.on('close', () => {
      const at = this.connections.indexOf(connection);
      if (at < 0) return;
      // Hosts may close an idle connection, which must not fail the commands on the others.
      if (isBusy(connection) || this.connections.length === 1) return this.host.onLost(reason);
      this.connections.splice(at, 1);
      this.wake();
    });
    this.connections.push(connection);
    if (this.isEnded) this.end();
  }

  /** sshd frees a session only after it has read all packets that arrived with our close, so it would refuse one among them. */
  private release(connection: Connection): void {
    connection.closing++;
    void roundTrip(connection.client).then(() => {
      connection.closing--;
      connection.sessions--;
      this.wake();
    });
  }

  /** Opens another connection if that helps, and waits for any change. Throws if no session can become free. */
  private async makeRoom(signal: AbortSignal, patientUntil: number): Promise<void> {
    if (this.isEnded) throw new Error('Not connected');
    const isInUse = this.connections.some(({ sessions }) => sessions > 0);
    const failure = this.dialFailure;
    const hasFailed = failure !== undefined && performance.now() - failure.at < REDIAL_MS;
    const canDial = !hasFailed && this.connections.length < MAX_CONNECTIONS;
    if (!canDial && !isInUse) throw hasFailed ? failure.error : noSession(this.host.address);
    const isFreeSoon = this.connections.some(({ closing }) => closing > 0);
    const waitMs =
      isInUse && this.connections.length >= WITHOUT_WAITING ? patientUntil - performance.now() : 0;
    if (canDial && waitMs <= 0 && this.hasOpened && !isFreeSoon && !this.isDialling) void this.dial();
    await new Promise<void>((resolve) => {
      const timer = setTimeout(() => done(), waitMs > 0 ? waitMs : REDIAL_MS);
      const done = () => {
        clearTimeout(timer);
        this.waiting.delete(done);
        signal.removeEventListener('abort', done);
        resolve();
      };
      this.waiting.add(done);
      signal.addEventListener('abort', done);
    });
  }

  private async dial(): Promise<void> {
    this.isDialling = true;
    try {
      this.add(await this.host.dial());
    } catch (error) {
      this.dialFailure = { error, at: performance.now() };
    }
    this.isDialling = false;
    this.wake();
  }

  private wake(): void {
    for (const done of [...this.waiting]) done();
  }
}

const isBusy = ({ sessions, closing }: Connection): boolean => sessions > closing;

const isRefusal = (error: unknown): error is Error =>
  error instanceof Error && /channel open failure/i.test(error.message);

/** Resolves when the host has answered a keep-alive request, or the connection has closed. ssh2 has no public call for it. */
export function roundTrip(client: Client): Promise<void> {
  const inner = client as unknown as {
    _sock: { writable: boolean };
    _callbacks: (() => void)[];
    _protocol: { ping(): void };
  };
  return new Promise<void>((resolve) => {
    if (!inner._sock.writable) return resolve();
    inner._protocol.ping();
    inner._callbacks.push(() => resolve());
  }).catch(() => {});
}

import type { Client } from 'ssh2';
import type { ConnectOptions, SshTarget } from './types';

/** How long an idle connection is kept. */
const IDLE_MS = 30_000;
/** Minimum login timeout, however short the first caller's own timeout is. */
const MIN_MS = 15_000;

/** sshd reads its forwarding rules at login, so a denial is rechecked on a new connection at this interval. */
const BANNED_MS = 15_000;

interface Carrier {
  /** As `performance.now()`. */
  since: number;
  client: Promise<Client>;
  users: number;
  timer?: NodeJS.Timeout;
}

/** Pool of authenticated tunnel connections: one per host, shared by all traffic through it, and closed soon after its last use. */
export class Carriers {
  private readonly all = new Map<string, Carrier>();

  constructor(private readonly open: (host: SshTarget, options: ConnectOptions) => Promise<Client>) {}

  /** Returns the connection to a host, a function that releases it, and one that reports that the host denied forwarding. */
  lend(host: SshTarget, timeoutMs: number) {
    const key = JSON.stringify(host);
    const carrier = this.all.get(key) ?? this.start(key, host, timeoutMs);
    clearTimeout(carrier.timer);
    carrier.users++;
    let given = false;
    const giveBack = () => {
      if (given) return;
      given = true;
      carrier.users--;
      if (carrier.users === 0) this.endAfter(IDLE_MS, key, carrier);
    };
    const banned = () => {
      if (performance.now() - carrier.since > BANNED_MS) this.forget(key, carrier);
    };
    return { client: carrier.client, giveBack, banned };
  }

  private start(key: string, host: SshTarget, timeoutMs: number): Carrier {
    const client = this.open(host, { timeoutMs: Math.max(timeoutMs, MIN_MS) });
    const carrier: Carrier = { since: performance.now(), client, users: 0 };
    this.all.set(key, carrier);
    client.then(
      (ready) => {
        ready.setMaxListeners(0);
        ready.on('error', () => {}).on('close', () => this.forget(key, carrier));
      },
      () => this.forget(key, carrier),
    );
    return carrier;
  }

  private endAfter(ms: number, key: string, carrier: Carrier): void {
    clearTimeout(carrier.timer);
    carrier.timer = setTimeout(() => {
      this.forget(key, carrier);
      carrier.client.then(
        (client) => client.end(),
        () => {},
      );
    }, ms).unref();
  }

  private forget(key: string, carrier: Carrier): void {
    clearTimeout(carrier.timer);
    if (this.all.get(key) === carrier) this.all.delete(key);
  }
}

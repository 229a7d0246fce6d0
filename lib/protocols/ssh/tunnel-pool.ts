import type { Client } from 'ssh2';
import type { ConnectOptions, SshTarget } from './types';

/** Minimum login timeout, however short the first caller's own timeout is. */
const MIN_MS = 15_000;

/** sshd reads its forwarding rules at login, so a denial is rechecked on a new connection at this interval. */
const BANNED_MS = 15_000;

interface Carrier {
  host: SshTarget;
  /** As `performance.now()`. */
  since: number;
  client: Promise<Client>;
  users: number;
  timer?: NodeJS.Timeout;
}

/** Pool of authenticated tunnel connections: one per host, shared by all traffic through it, and closed when idle. */
export class Carriers {
  /** How long an unused connection is kept. */
  idleMs = 30_000;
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
      if (carrier.users === 0) this.endAfter(this.all.get(key) === carrier ? this.idleMs : 0, key, carrier);
    };
    const banned = () => {
      if (performance.now() - carrier.since > BANNED_MS) this.forget(key, carrier);
    };
    return { client: carrier.client, giveBack, banned };
  }

  /** Makes the next tunnel through these hosts sign in again. Open tunnels keep their connection. */
  renew(isMeant: (host: SshTarget) => boolean, minAgeMs = 0): void {
    for (const [key, carrier] of this.all) {
      if (!isMeant(carrier.host) || performance.now() - carrier.since < minAgeMs) continue;
      this.forget(key, carrier);
      if (carrier.users === 0) this.endAfter(0, key, carrier);
    }
  }

  private start(key: string, host: SshTarget, timeoutMs: number): Carrier {
    const client = this.open(host, { timeoutMs: Math.max(timeoutMs, MIN_MS) });
    const carrier: Carrier = { host, since: performance.now(), client, users: 0 };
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

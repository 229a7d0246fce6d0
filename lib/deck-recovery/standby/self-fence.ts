import { writeSync } from 'node:fs';
import { Socket } from 'node:net';
import { uptime } from 'node:os';
import { RESTART_CODE } from '@/server/supervise.mjs';

/** Unlike Node's monotonic clock, this one keeps counting while the machine is suspended. */
export const elapsedMs = (): number => uptime() * 1000;

export interface SelfFence {
  /** Lets the process work until this time on `elapsedMs`. */
  allowUntil(ms: number): void;
  /** Exits the process now. Its launcher restarts it as a standby. */
  trip(reason: string): never;
}

const CHECK_MS = 250;
/** Reading the uptime is a system call, so writes in the same moment share one reading. */
const FRESH_MS = 20;

/**
 * Exits the process when its time is up, before it sends another byte (ADR 048). A timer is not enough: after a
 * pause, other callbacks may run first. The check is in the socket, because SSH, DolphinDB, mail, webhooks and S3
 * each use a different library.
 */
export function installSelfFence(untilMs: number): SelfFence {
  let until = untilMs;
  let checkedAt = 0;
  const sockets = new Set<Socket>();
  const trip = (reason: string): never => {
    // A normal close would leave unsent commands with the kernel, which delivers them when the network returns.
    for (const socket of sockets)
      try {
        socket.resetAndDestroy();
      } catch {
        // TLS sockets and pipes cannot be reset.
      }
    writeSync(2, `deck: ${reason}; restarting as a standby\n`);
    return process.exit(RESTART_CODE);
  };
  const check = (): void => {
    if (Math.abs(Date.now() - checkedAt) < FRESH_MS) return;
    if (elapsedMs() >= until) trip('the lease could not be renewed in time');
    checkedAt = Date.now();
  };
  for (const name of ['_write', '_writev'] as const) {
    const send = Socket.prototype[name] as (...args: unknown[]) => void;
    Socket.prototype[name] = function (this: Socket, ...args: unknown[]) {
      check();
      if (!sockets.has(this) && !this.destroyed) sockets.add(this.once('close', () => sockets.delete(this)));
      send.apply(this, args);
    };
  }
  setInterval(check, CHECK_MS).unref();
  return {
    trip,
    allowUntil: (ms) => {
      check();
      until = ms;
    },
  };
}

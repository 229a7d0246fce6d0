// The SSH connections that all background jobs and the pages' short reads share (ADR 008). Runs have their own.
import 'server-only';
import { currentAnswers } from '@/lib/core/async/answers';
import { closeAfter } from '@/lib/core/async/closing';
import { onShutdown } from '@/lib/core/async/shutdown';
import { isAppError } from '@/lib/core/errors/errors';
import { isInJob } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { carriers } from '@/lib/protocols/ssh/dial';
import { hostScope } from '@/lib/protocols/ssh/logins';
import { type PoolOptions, SshPool } from '@/lib/protocols/ssh/pool';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import { targetFor } from './target';

type Endpoint = Pick<SshTarget, 'address' | 'port'>;

/** A host that is needed less often gets fewer than two logins an hour anyway. */
const KEPT = { hosts: 1000, idleMs: 35 * 60_000 };

export const hostPool = (): SshPool =>
  singleton('host-pool', () => {
    // An open connection keeps a process from exiting.
    const pool = new SshPool({ idleMs: 3000 });
    onShutdown(() => pool.closeAll());
    return pool;
  });

/** Keeps connections open between the rounds of background jobs. Only the server calls it. */
export function keepHostConnections(): void {
  hostPool().keep(KEPT);
  carriers().idleMs = KEPT.idleMs;
  onShutdown(() => carriers().renew(() => true));
}

/** The caller closes it. A user's request asks sudo again, because they may just have changed its rules. */
export async function sharedConnection(hostId: string, options: PoolOptions): Promise<HostConnection> {
  return sharedWith(await targetFor(hostId), options);
}

export async function sharedWith(target: SshTarget, options: PoolOptions): Promise<HostConnection> {
  const get = (): Promise<HostConnection> => hostPool().get(target, { retrySudo: !isInJob(), ...options });
  const connection = await get();
  // A job looks again by itself, and takes the loss as a sign.
  return isInJob() ? connection : withSecondTry(connection, get);
}

/** A firewall may have dropped a kept connection unnoticed, so a read that loses it is sent once more. */
function withSecondTry(connection: HostConnection, get: () => Promise<HostConnection>): HostConnection {
  const exec: HostConnection['exec'] = (command, how) =>
    connection.exec(command, how).catch(async (error: unknown) => {
      if (!how.readOnly || !isAppError(error) || error.code !== 'SSH-LOST') throw error;
      const fresh = await get().catch(() => Promise.reject(error));
      return closeAfter(fresh, () => fresh.exec(command, how));
    });
  return Object.assign(Object.create(connection) as HostConnection, { exec });
}

const loginKey = (host: Endpoint): string => `login ${hostScope(host)}`;

function renew(hosts: Endpoint[]): void {
  hostPool().renew(hosts);
  for (const host of hosts) currentAnswers()?.set(loginKey(host), true);
}

/** Returns a shared connection whose login is no older than the current review. The caller closes it. */
export function reviewConnection(target: SshTarget, options: PoolOptions): Promise<HostConnection> {
  if (!currentAnswers()?.has(loginKey(target))) renew([target]);
  return sharedWith(target, options);
}

/** Makes the next use of a cluster's hosts sign in again, so that it sees what a run would. */
export async function renewLogins(clusterId: string): Promise<void> {
  const where = { clusters: { some: { clusterId } } };
  renew(await db().host.findMany({ where, select: { address: true, port: true } }));
}

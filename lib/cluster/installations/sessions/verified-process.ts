import 'server-only';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { singleton } from '@/lib/core/singleton';
import { ping } from '@/lib/protocols/dolphindb/nodes';
import { type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';

const TIMEOUT_MS = 3000;
const IDLE_MS = 10 * 60_000;

interface Verified {
  session: DdbSession;
  idle: NodeJS.Timeout;
}

const verified = () => singleton('verified-processes', () => new Map<string, Verified>());

function drop(key: string): void {
  const entry = verified().get(key);
  verified().delete(key);
  clearTimeout(entry?.idle);
  entry?.session.close();
}

/**
 * Runs the SSH check of a node's process only once per process lifetime. With `enableClientAuth` a node may not
 * report its home directory to guests, so every session would need the check. An idle session is kept instead:
 * while it responds, the same process holds the port.
 */
export async function verifyOnce(
  { address: host, port, alias, hostId, dir }: NodeArgs,
  check: () => Promise<boolean | CannotTell>,
): Promise<boolean | CannotTell> {
  const key = `${hostId} ${dir} ${host}:${port}`;
  const known = verified().get(key);
  if (known && (await ping(known.session, { timeoutMs: TIMEOUT_MS }).catch(() => false))) {
    known.idle.refresh();
    return true;
  }
  // Opened before the check, so that the check is about the process at its other end.
  const opening = openSession({ host, port, alias, installation: { hostId, dir }, timeoutMs: TIMEOUT_MS });
  const session = await opening.catch(() => undefined);
  const owns = await check();
  drop(key);
  if (owns === true && session)
    verified().set(key, { session, idle: setTimeout(() => drop(key), IDLE_MS).unref() });
  else session?.close();
  return owns;
}

/** Closes the kept sessions. */
export function forgetVerified(): void {
  for (const key of [...verified().keys()]) drop(key);
}

// A user can confirm a new certificate in the review of a run, before the node presents it.
import 'server-only';
import { X509Certificate } from 'node:crypto';
import { closeAfter } from '@/lib/core/async/closing';
import { stakesIn } from '@/lib/core/findings/consent';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';

export const RENEWAL_RULE = 'START-NEW-CERTIFICATE';
const READ_MS = 5000;
const RECENT_RUNS = 50;

/**
 * Returns what a confirmation covers. `next` is a fingerprint, or a host's id and the path where the node will
 * create its certificate. Naming the pinned fingerprint makes the confirmation good for one change.
 */
export const renewalOf = (alias: string, pinned: string, next: string): string =>
  `${alias} ${pinned} ${next}`;

/** Returns the `next` values that a run's tokens allow for a node. */
export function confirmedIn(accepted: string[], alias: string, pinned: string): string[] {
  const prefix = renewalOf(alias, pinned, '');
  return stakesIn(accepted, { rule: RENEWAL_RULE }).flatMap((each) =>
    each.startsWith(prefix) ? each.slice(prefix.length) : [],
  );
}

async function fingerprintOf(next: string): Promise<string | undefined> {
  const [, hostId, path] = /^(\S+) (.+)$/.exec(next) ?? [];
  if (!hostId || !path) return next;
  const options = { timeoutMs: READ_MS };
  const bytes = await closeAfter(await sharedConnection(hostId, options), (conn) =>
    conn.readFile(path, { ...options, maxBytes: 65_536 }),
  );
  return bytes && new X509Certificate(bytes).fingerprint256;
}

/** Returns whether a user has confirmed this change of fingerprint. A file that cannot be read confirms nothing. */
export async function isConfirmedRenewal(
  { clusterId, alias }: { clusterId: string; alias: string },
  pinned: string,
  seen: string,
): Promise<boolean> {
  const runs = await db().run.findMany({
    where: { clusterId },
    orderBy: newestFirst,
    take: RECENT_RUNS,
    select: { accepted: true },
  });
  const keys = runs.flatMap(({ accepted }) => (Array.isArray(accepted) ? accepted.map(String) : []));
  for (const next of new Set(confirmedIn(keys, alias, pinned)))
    if ((await fingerprintOf(next).catch(() => undefined)) === seen) return true;
  return false;
}

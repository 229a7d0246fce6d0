import 'server-only';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { type Actor, type AuditRecord, writeAudit } from './write';

const WINDOW_MS = 10 * 60_000;
/** Entries per user or token in one window. */
const MAX_COUNT = 30;
/** A script that repeats one request must not use up the entries of other attempts. */
const MAX_ALIKE = 3;

interface Tally {
  since: number;
  written: string[];
  skipped: number;
}

/** Keys are users and tokens that exist, so a stranger cannot grow the map. */
const tallies = () => singleton('denied-attempts', () => new Map<string, Tally>());

/** Returns how many attempts were skipped since the last entry, or undefined if this one is skipped too. */
function admit(key: string, attempt: string): number | undefined {
  const tally = tallies().get(key) ?? { since: Date.now(), written: [], skipped: 0 };
  tallies().set(key, tally);
  if (Math.abs(Date.now() - tally.since) >= WINDOW_MS) {
    tally.since = Date.now();
    tally.written = [];
  }
  const { written, skipped } = tally;
  if (written.length >= MAX_COUNT || written.filter((each) => each === attempt).length >= MAX_ALIKE) {
    tally.skipped += 1;
    return undefined;
  }
  written.push(attempt);
  tally.skipped = 0;
  return skipped;
}

/**
 * Audits a denied attempt of a known user or token, with a rate limit. The next entry counts the attempts that were
 * skipped. Never throws, so that the caller's own error reaches the client. Call it outside a transaction.
 */
export async function auditDenied(actor: Actor, record: Omit<AuditRecord, 'outcome'>): Promise<void> {
  const skipped = admit(actor.token?.id ?? actor.userId ?? actor.userName, JSON.stringify(record));
  actor.outcomes?.add('refused');
  if (skipped === undefined) return;
  const details = { ...record.details, ...(skipped > 0 && { skipped }) };
  try {
    await writeAudit(db(), actor, { ...record, outcome: 'refused', details });
  } catch (error) {
    logger().warn({ err: error }, 'could not audit a denied request');
  }
}

/** Returns the details that say why Deck refused something. `visiblePart` hides a reason that has a code from some readers. */
export const whyRefused = ({ code, text }: Pick<AppError, 'code' | 'text'>): Record<string, unknown> => ({
  code,
  reason: hideSecrets(text),
});

/** Runs a change that needs no signed-in user, such as a command on Deck's server, and audits it if it is refused. */
export async function auditingRefusal<T>(
  actor: Actor,
  record: Omit<AuditRecord, 'outcome' | 'details'>,
  change: () => Promise<T>,
): Promise<T> {
  try {
    return await change();
  } catch (error) {
    const details = isAppError(error) ? whyRefused(error) : {};
    await auditDenied(actor, { ...record, details });
    throw error;
  }
}

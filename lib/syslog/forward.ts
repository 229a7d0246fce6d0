import 'server-only';
import { db } from '@/lib/db/client';
import { logger } from '@/lib/logger';
import { onShutdown } from '@/lib/shutdown';
import { syslogFrame } from './format';
import { receiverOf, storedReceiver } from './receiver';
import { failureOf, sendFrames } from './transport';

const BATCH = 1000;
/** An entry that has no outcome after this long was interrupted and will never get one. */
const UNFINISHED_MS = 86_400_000;

const PAUSE_MS = { sent: 0, idle: 2000, failed: 10_000 };
type Result = keyof typeof PAUSE_MS;

/** Sends the next audit entries and moves the cursor past them. After a failure they are sent again, so duplicates are possible. */
export async function forwardBatch(timeoutMs?: number): Promise<Result> {
  const row = await storedReceiver();
  if (!row?.enabled) return 'idle';
  const orderBy = { id: 'asc' } as const;
  const fresh = await db().auditEntry.findMany({ where: { id: { gt: row.sentId } }, orderBy, take: BATCH });
  const watchedIds = { in: row.unfinished as number[], lte: row.sentId };
  const watched = await db().auditEntry.findMany({ where: { id: watchedIds }, orderBy });
  const entries = [...watched.filter(({ outcome }) => outcome !== 'begun'), ...fresh];
  if (entries.length === 0) return 'idle';
  // An administrator may have rewound the cursor or chosen another server in the meantime.
  const where = { id: row.id, sentId: row.sentId, address: row.host, port: row.port };
  try {
    await sendFrames(receiverOf(row), entries.map(syslogFrame), timeoutMs);
  } catch (error) {
    const lastError = failureOf(error);
    if (lastError !== row.lastError) await db().syslogReceiver.updateMany({ where, data: { lastError } });
    return 'failed';
  }
  const unfinished = [...watched, ...fresh]
    .filter(({ outcome, at }) => outcome === 'begun' && Date.now() - at.getTime() < UNFINISHED_MS)
    .map(({ id }) => id);
  await db().syslogReceiver.updateMany({
    where,
    data: { sentId: fresh.at(-1)?.id ?? row.sentId, unfinished, lastSentAt: new Date(), lastError: null },
  });
  return 'sent';
}

/** Starts forwarding audit entries. Call once at boot. */
export function startAuditForwarding(): void {
  let stopped = false;
  const turn = async (): Promise<void> => {
    if (stopped) return;
    const result = await forwardBatch().catch((err: unknown): Result => {
      logger().error({ err }, 'forwarding audit entries failed');
      return 'failed';
    });
    setTimeout(turn, PAUSE_MS[result]).unref();
  };
  onShutdown(() => {
    stopped = true;
  });
  void turn();
}

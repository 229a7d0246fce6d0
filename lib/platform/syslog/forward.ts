import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type Job, type Round, startJob } from '@/lib/core/scheduler/scheduler';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { syslogAdvice } from './advice';
import { syslogFrame } from './format';
import { receiverOf, storedReceiver } from './receiver';
import { failureOf, sendFrames } from './transport';

const BATCH = 1000;
/** An entry that has no outcome after this long was interrupted and will never get one. */
const UNFINISHED_MS = 86_400_000;

/** The start of a run stays `begun`, because its end has an entry of its own. */
const awaitsOutcome = ({ outcome, at, details }: AuditEntry): boolean =>
  outcome === 'begun' &&
  !(details as { runId?: string } | null)?.runId &&
  Date.now() - at.getTime() < UNFINISHED_MS;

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
    const frames = entries.map((entry) => syslogFrame(entry, row.framing));
    await sendFrames(receiverOf(row), frames, timeoutMs);
  } catch (error) {
    const lastError = failureOf(error);
    if (lastError !== row.lastError) await db().syslogReceiver.updateMany({ where, data: { lastError } });
    return 'failed';
  }
  const unfinished = [...watched, ...fresh].filter(awaitsOutcome).map(({ id }) => id);
  await db().syslogReceiver.updateMany({
    where,
    data: { sentId: fresh.at(-1)?.id ?? row.sentId, unfinished, lastSentAt: new Date(), lastError: null },
  });
  return 'sent';
}

const isEnabled = sharedValue('forwards-audit', async () => (await storedReceiver())?.enabled === true);

async function forwardRound(round: Round): Promise<void> {
  round.nextIn(PAUSE_MS.failed);
  const result = (await isEnabled()) ? await forwardBatch() : 'idle';
  round.nextIn(PAUSE_MS[result]);
  if (result !== 'failed') return;
  const row = await storedReceiver();
  // Saving the settings in the meantime clears the failure.
  if (!row?.lastError) return round.skip();
  throw new AppError('SYSLOG-FAILED', {
    en: `Deck cannot deliver audit entries to ${row.host}:${row.port}.`,
    zh: `Deck 无法将审计记录发送到 ${row.host}:${row.port}。`,
    seen: row.lastError,
    remedy: syslogAdvice(row.lastError) ?? {
      en: 'Open Administration → Audit forwarding and select “Test”. The entries wait until the server accepts them.',
      zh: '请打开“系统管理 → 审计转发”并点击“测试”。记录会一直保留，直到服务器接收为止。',
      targets: ['POST /settings/audit-forwarding/test', 'page audit-forwarding'],
    },
  });
}

/** Starts forwarding audit entries. Call once at boot. */
export function startAuditForwarding(): Job {
  return startJob({
    name: 'audit-forwarding',
    title: { en: 'Forward audit entries', zh: '转发审计记录' },
    firstMs: 0,
    everyMs: PAUSE_MS.idle,
    run: forwardRound,
    isUsed: isEnabled,
  });
}

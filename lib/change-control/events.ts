import 'server-only';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/audit/write';
import type { Tx } from '@/lib/db/client';

type Event = Pick<AuditRecord, 'action' | 'outcome' | 'details'> & { clusterId: string; requestId?: string };

/** Writes a change control event to the audit log and to the alert channels. */
export async function recordEvent(
  tx: Tx,
  actor: Actor,
  { clusterId, requestId, ...event }: Event,
): Promise<void> {
  const { name } = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { name: true } });
  const details = { ...event.details, requestId };
  await writeAudit(tx, actor, { ...event, ...about('cluster', clusterId, name), details });
}

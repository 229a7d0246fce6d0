import 'server-only';
import { namedCluster } from '@/lib/core/names/cluster-environment';
import { singleLine } from '@/lib/core/show';
import type { Locale } from '@/lib/core/text';
import { announce } from '@/lib/platform/announcements/announce';
import { auditPairs, auditSentence } from '@/lib/platform/audit/sentences';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { requestPath, rulesPath } from './words';

type Event = Pick<AuditRecord, 'action' | 'outcome' | 'details'> & { clusterId: string; requestId?: string };

/** Events that need no attention. They reach only the channels that accept `info` messages. */
const minor: AuditRecord['action'][] = [
  'change.schedule',
  'change.started',
  'change.withdrawn',
  'change.lock',
];

function severityOf(action: AuditRecord['action']) {
  if (action === 'change.emergency') return 'critical';
  return minor.includes(action) ? 'info' : 'warning';
}

/** Writes a change control event to the audit log and to the alert channels. */
export async function recordEvent(
  tx: Tx,
  actor: Actor,
  { clusterId, requestId, ...event }: Event,
): Promise<void> {
  const select = { id: true, name: true, environment: true };
  const cluster = namedCluster(await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select }));
  // Through JSON, so that times read the same in the message as in the audit log.
  const details = JSON.parse(
    JSON.stringify({
      ...actor.ofRequest,
      ...event.details,
      ...(actor.note && { note: actor.note }),
      requestId,
    }),
  );
  const entry = { ...event, ...about('cluster', clusterId, cluster.name), details };
  await writeAudit(tx, actor, entry);
  const lines = (locale: Locale, colon: string) =>
    auditPairs({ ...entry, details: { user: actor.userName, ...details } }, locale)
      .map((pair) => singleLine(pair.join(colon)))
      .join('\n');
  const otherPath = details.runId ? `/runs/${details.runId}` : rulesPath(clusterId);
  await announce(tx, {
    event: event.action,
    title: { en: auditSentence(entry, 'en'), zh: auditSentence(entry, 'zh') },
    message: { en: lines('en', ': '), zh: lines('zh', '：') },
    severity: severityOf(event.action),
    cluster,
    path: requestId ? requestPath(requestId) : otherPath,
  });
}

import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { testNotice } from '../delivery/compose';
import { retryNow } from '../delivery/queue';
import { alertsLink, send } from '../transports/send';
import { noteTest } from './channel-health';
import type { Outcome } from './channel-schemas';
import { channelById } from './channels';

/** Sends a test message to a stored channel and returns the exact outcome. A rejected recipient fails the test. Throws NOT-FOUND. */
export async function testChannel(id: string, actor: Actor): Promise<Outcome> {
  const channel = await channelById(id);
  const sent = await send(channel, (locale) => testNotice(locale, alertsLink(), new Date()));
  const outcome = sent.rejection ? { ...sent, ok: false, answer: sent.rejection } : sent;
  await writeAudit(db(), actor, {
    action: 'alert-channel.test',
    ...about('alert-channel', id, channel.name),
    outcome: outcome.ok ? 'ok' : 'failed',
    details: { answer: outcome.answer },
  });
  await noteTest(id, outcome);
  announce(['alerts']);
  if (sent.ok) await retryNow(id);
  return outcome;
}

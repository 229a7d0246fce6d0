'use client';

import type { ChannelRow } from '@/lib/alerts/channels/channel-schemas';
import { mailAdvice } from '@/lib/alerts/transports/mail-advice';
import { webhookAdvice } from '@/lib/alerts/transports/webhook-advice';
import { useT } from '@/lib/core/i18n/client';

/** Names the setting to change, if a channel's answer is a known symptom. */
export function ChannelAdvice({ kind, answer }: { kind: ChannelRow['kind']; answer: string }) {
  const t = useT();
  const advice = kind === 'email' ? mailAdvice(answer) : webhookAdvice(answer);
  return advice ? <p className="text-sm">{t(advice)}</p> : null;
}

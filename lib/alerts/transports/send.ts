import 'server-only';
import { env } from '@/lib/core/env';
import { toAppError } from '@/lib/core/errors/errors';
import type { Locale } from '@/lib/core/text';
import { routingOf } from '@/lib/platform/announcements/routing';
import type { AlertChannel } from '@/lib/platform/db/generated/client';
import { EmailConfig, type Outcome, WebhookConfig } from '../channels/channel-schemas';
import { openSecrets } from '../channels/channel-secrets';
import type { Notice } from '../delivery/compose';
import { sendEmail } from './send-email';
import { sendWebhook } from './send-webhook';

const WEBHOOK_MS = 10_000;
/** Relays that scan mail or delay their greeting are slow to reply. */
const MAIL_REPLY_MS = 30_000;

export type Channel = Pick<AlertChannel, 'id' | 'kind' | 'language' | 'secretSealed'> & {
  config: unknown;
  routing?: unknown;
};

/** Returns the URL of Deck's alerts page. */
export function alertsLink(): string {
  return new URL('/alerts', env().DECK_URL).href;
}

/** Sends a message to a channel in the channel's language. Failures are returned as outcomes, never thrown. */
export async function send(channel: Channel, noticeIn: (locale: Locale) => Notice): Promise<Outcome> {
  try {
    const secrets = openSecrets(channel);
    const notice = noticeIn(channel.language === 'zh' ? 'zh' : 'en');
    if (channel.kind === 'email')
      return await sendEmail(EmailConfig.parse(channel.config), secrets.password, notice, MAIL_REPLY_MS);
    const { preset } = WebhookConfig.parse(channel.config);
    const { url, secret } = secrets;
    if (!url) return { ok: false, answer: 'no address', ms: 0 };
    const { mentions } = routingOf(channel);
    return await sendWebhook(preset, { url, mentions, ...(secret ? { secret } : {}) }, notice, WEBHOOK_MS);
  } catch (error) {
    return { ok: false, answer: toAppError(error).code, ms: 0 };
  }
}

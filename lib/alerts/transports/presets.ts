import { createHmac } from 'node:crypto';
import type { Preset } from '../channels/channel-schemas';
import type { Notice } from '../delivery/compose';
import { chatText } from './chat-text';
import { mentionsFor } from './mentions';

export interface WebhookTarget {
  url: string;
  secret?: string;
  mentions?: string[];
}

/** One request to a webhook. */
export interface WebhookRequest {
  url: string;
  body: string;
  headers: Record<string, string>;
}

/** Returns `sha256=` followed by the hex HMAC-SHA256 of `<timestamp>.<body>`. The receiver recomputes it from the request. */
export function signature(secret: string, timestamp: string, body: string): string {
  return `sha256=${createHmac('sha256', secret).update(`${timestamp}.${body}`).digest('hex')}`;
}

const json = { 'Content-Type': 'application/json; charset=utf-8', 'User-Agent': 'DolphinDB-Deck' };

function plain(url: string, body: string, secret: string | undefined, now: number): WebhookRequest {
  if (!secret) return { url, body, headers: json };
  const timestamp = String(Math.floor(now / 1000));
  const signed = { 'X-Deck-Timestamp': timestamp, 'X-Deck-Signature': signature(secret, timestamp, body) };
  return { url, body, headers: { ...json, ...signed } };
}

/** DingTalk expects the HMAC of the timestamp and secret, keyed by the secret, in the URL. */
function dingTalkAddress(url: string, secret: string | undefined, now: number): string {
  if (!secret) return url;
  const signed = new URL(url);
  const sign = createHmac('sha256', secret).update(`${now}\n${secret}`).digest('base64');
  signed.searchParams.set('timestamp', String(now));
  signed.searchParams.set('sign', sign);
  return signed.href;
}

/** Feishu expects the HMAC of an empty string, keyed by the timestamp and secret, in the body. */
function feishuSign(secret: string | undefined, now: number): { timestamp?: string; sign?: string } {
  if (!secret) return {};
  const timestamp = String(Math.floor(now / 1000));
  return { timestamp, sign: createHmac('sha256', `${timestamp}\n${secret}`).digest('base64') };
}

/** Builds the webhook request for a message in the format that the receiving service expects. `now` is in ms. */
export function webhookRequest(
  preset: Preset,
  target: WebhookTarget,
  notice: Notice,
  now: number,
): WebhookRequest {
  const { url, secret, mentions = [] } = target;
  if (preset === 'json') return plain(url, JSON.stringify(notice.body), secret, now);
  // Mentions are added after the text has been escaped and cut.
  const { line, fields } = mentionsFor(preset, notice.isUrgent ? mentions : []);
  const text = chatText(preset, notice, Buffer.byteLength(line)) + line;
  const request = (to: string, body: object) => ({ url: to, body: JSON.stringify(body), headers: json });
  if (preset === 'wecom') return request(url, { msgtype: 'text', text: { content: text, ...fields } });
  if (preset === 'slack') return request(url, { text });
  if (preset === 'feishu')
    return request(url, { ...feishuSign(secret, now), msg_type: 'text', content: { text } });
  return request(dingTalkAddress(url, secret, now), { msgtype: 'text', text: { content: text }, ...fields });
}

/** Returns whether the service accepted the message. These services reject one with HTTP 200 and a non-zero code in the body. */
export function isAccepted(preset: Preset, status: number, body: string): boolean {
  if (status < 200 || status > 299) return false;
  if (preset === 'json' || preset === 'slack') return true;
  try {
    const answer = JSON.parse(body) as Record<string, unknown>;
    return (answer.errcode ?? answer.code ?? answer.StatusCode) === 0;
  } catch {
    return false;
  }
}

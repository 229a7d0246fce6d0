import 'server-only';
import type { Dispatcher, Response } from 'undici';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { failureText } from '@/lib/core/errors/symptoms';
import { outbound } from '@/lib/core/http/outbound';
import { proxyNote } from '@/lib/core/http/proxy-variable';
import type { Outcome, Preset } from '../channels/channel-schemas';
import type { Notice } from '../delivery/compose';
import { hide } from './hide';
import { isAccepted, type WebhookTarget, webhookRequest } from './presets';

const readBytes = 4096;
const lineChars = 200;

/** Reads the start of a response and discards the rest. */
async function beginning(response: Response): Promise<string> {
  const reader = response.body?.getReader();
  let text = '';
  const decoder = new TextDecoder();
  while (reader && text.length < readBytes) {
    const { done, value } = await reader.read();
    if (done) break;
    text += decoder.decode(value, { stream: true });
  }
  await reader?.cancel().catch(() => undefined);
  return text.slice(0, readBytes);
}

const firstLine = (text: string) => (text.trim().split(/\r?\n/)[0] ?? '').slice(0, lineChars);

/** The first line of indented JSON would be only a brace. */
function summary(body: string): string {
  try {
    return firstLine(JSON.stringify(JSON.parse(body)));
  } catch {
    return firstLine(body);
  }
}

function failure(error: unknown, timeoutMs: number): string {
  const isLate = error instanceof Error && error.name === 'TimeoutError';
  return isLate ? `${NOTE.noResponse} ${timeoutMs / 1000} s` : failureText(error);
}

/** The chat services by their webhook paths, which private deployments keep. */
const SERVICES: [path: RegExp, preset: Preset, name: string][] = [
  [/^\/robot\/send$/, 'dingtalk', 'DingTalk'],
  [/^\/cgi-bin\/webhook\/send$/, 'wecom', 'WeCom'],
  [/^\/open-apis\/bot\//, 'feishu', 'Feishu'],
];

/** These services reject another format with HTTP 200, which alone would count as delivered. */
function wrongService(preset: Preset, url: string, body: string): string | undefined {
  const [, actual, name] = SERVICES.find(([path]) => path.test(new URL(url).pathname)) ?? [];
  return actual !== preset && /"(errcode|code)":\s*[1-9]/.test(body) ? name : undefined;
}

/**
 * Posts a message to a webhook (http and https only) without following redirects. Keeps only the response's status
 * and first line. Never throws.
 */
export async function sendWebhook(
  preset: Preset,
  target: WebhookTarget,
  notice: Notice,
  timeoutMs: number,
): Promise<Outcome> {
  const began = performance.now();
  const done = (ok: boolean, answer: string): Outcome => ({
    ok,
    answer:
      hide(answer, [target.secret, target.url, new URL(target.url).pathname]) +
      (ok ? '' : proxyNote(target.url)),
    ms: Math.round(performance.now() - began),
  });
  let dispatcher: Dispatcher | undefined;
  try {
    const { fetch, proxyDispatcher } = await outbound();
    dispatcher = proxyDispatcher();
    const { url, body, headers } = webhookRequest(preset, target, notice, Date.now());
    const response = await fetch(url, {
      method: 'POST',
      body,
      headers,
      redirect: 'manual',
      dispatcher,
      signal: AbortSignal.timeout(timeoutMs),
    });
    const text = await beginning(response);
    const moved =
      response.status >= 300 && response.status < 400 ? 'redirects are not followed' : summary(text);
    const status = `HTTP ${response.status} ${response.statusText}`.trim();
    const answer = moved ? `${status} · ${moved}` : status;
    const service = wrongService(preset, url, text);
    if (service) return done(false, `${answer} · ${NOTE.otherService} ${service}`);
    return done(isAccepted(preset, response.status, text), answer);
  } catch (error) {
    return done(false, failure(error, timeoutMs));
  } finally {
    await dispatcher?.destroy();
  }
}

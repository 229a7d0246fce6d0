import 'server-only';
import { type Dispatcher, fetch, type Response } from 'undici';
import { proxyDispatcher } from '@/lib/proxy';
import type { Outcome, Preset } from './channel-schemas';
import type { Notice } from './compose';
import { hide } from './hide';
import { isAccepted, webhookRequest } from './presets';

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

function failure(error: unknown, timeoutMs: number): string {
  if (!(error instanceof Error)) return String(error);
  if (error.name === 'TimeoutError') return `no response within ${timeoutMs / 1000} s`;
  const { cause, message, code } = error as NodeJS.ErrnoException;
  if (cause instanceof Error) return failure(cause, timeoutMs);
  if (code === 'ERR_INVALID_URL') return 'HTTPS_PROXY or HTTP_PROXY is not a valid address';
  return firstLine(message || String(code));
}

/**
 * Posts a message to a webhook (http and https only) without following redirects. Keeps only the response's status
 * and first line. Never throws.
 */
export async function sendWebhook(
  preset: Preset,
  target: { url: string; secret?: string },
  notice: Notice,
  timeoutMs: number,
): Promise<Outcome> {
  const began = performance.now();
  const done = (ok: boolean, answer: string): Outcome => ({
    ok,
    answer: hide(answer, [target.secret, target.url, new URL(target.url).pathname]),
    ms: Math.round(performance.now() - began),
  });
  let dispatcher: Dispatcher | undefined;
  try {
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
      response.status >= 300 && response.status < 400 ? 'redirects are not followed' : firstLine(text);
    const status = `HTTP ${response.status} ${response.statusText}`.trim();
    return done(isAccepted(preset, response.status, text), moved ? `${status} · ${moved}` : status);
  } catch (error) {
    return done(false, failure(error, timeoutMs));
  } finally {
    await dispatcher?.destroy();
  }
}

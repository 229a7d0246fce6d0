import { AppError, isAppError } from '@/lib/core/errors/errors';
import { outbound } from '@/lib/core/http/outbound';
import { isLoopback } from '@/server/loopback.mjs';
import { connectionError } from '../connection-error';
import type { OidcConfig, WithSecret } from '../schemas';

const REQUEST_MS = 10_000;

export type Oidc = WithSecret<OidcConfig>;

export interface Reply {
  status: number;
  location: string | null;
  date: string | null;
  /** Empty unless the body is a JSON object. */
  json: Record<string, unknown>;
}

/** Returns whether secrets may go to this address: HTTPS, or HTTP that stays on this machine. */
export function isSafeUrl(text: unknown): text is string {
  if (typeof text !== 'string' || !URL.canParse(text)) return false;
  const { protocol, hostname, username, password } = new URL(text);
  if (username || password) return false;
  return protocol === 'https:' || (protocol === 'http:' && isLoopback(hostname.replace(/^\[|\]$/g, '')));
}

function objectIn(text: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Sends a request to the provider, with its CA and a deadline, and follows no redirect. Throws OIDC-UNAVAILABLE, SIGN-IN-UNREACHABLE and SIGN-IN-CERTIFICATE. */
export async function request(
  { ca }: OidcConfig,
  url: string,
  { body, headers }: { body?: URLSearchParams; headers?: Record<string, string> } = {},
): Promise<Reply> {
  const { fetch, proxyDispatcher } = await outbound();
  const dispatcher = proxyDispatcher(ca);
  try {
    const response = await fetch(url, {
      method: body ? 'POST' : 'GET',
      body: body?.toString(),
      headers,
      dispatcher,
      redirect: 'manual',
      signal: AbortSignal.timeout(REQUEST_MS),
    });
    if (response.status >= 500 || response.status === 429)
      throw new AppError('OIDC-UNAVAILABLE', {
        en: 'The provider is temporarily unavailable. Try again later.',
        zh: '身份提供方暂时不可用，请稍后重试。',
        seen: `HTTP ${response.status}`,
      });
    const json = objectIn(await response.text());
    const { status, headers: received } = response;
    return { status, location: received.get('location'), date: received.get('date'), json };
  } catch (error) {
    throw isAppError(error) ? error : connectionError(new URL(url).origin, error);
  } finally {
    await dispatcher.destroy();
  }
}

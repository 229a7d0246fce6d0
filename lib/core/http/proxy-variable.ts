import { NOTE } from '@/lib/core/errors/fixed-notes';
import { bypassesProxy } from './no-proxy';

export type Variable = 'HTTP_PROXY' | 'HTTPS_PROXY';

export const variable = (name: string): string =>
  (process.env[name.toLowerCase()] || process.env[name] || '').trim();

/** Returns the variable that names the proxy for a URL, or nothing if Deck connects directly. */
export function proxyVariable(url: URL): Variable | undefined {
  if (bypassesProxy(variable('NO_PROXY') || 'localhost,127.0.0.1,[::1]', url)) return undefined;
  if (url.protocol === 'https:' && variable('HTTPS_PROXY')) return 'HTTPS_PROXY';
  return variable('HTTP_PROXY') ? 'HTTP_PROXY' : undefined;
}

/** Returns a note for a failed request that went through a proxy, or an empty string. */
export function proxyNote(url: string): string {
  const name = proxyVariable(new URL(url));
  return name ? ` · ${NOTE.viaProxy} ${name}` : '';
}

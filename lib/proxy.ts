import { Agent, type Dispatcher, EnvHttpProxyAgent } from 'undici';

const variable = (name: string): string => process.env[name] || process.env[name.toUpperCase()] || '';

/** curl accepts `proxy:3128`, so people write it that way. */
const withScheme = (proxy: string): string =>
  proxy === '' || proxy.includes('://') ? proxy : `http://${proxy}`;

/** Returns a dispatcher that honours HTTPS_PROXY, HTTP_PROXY and NO_PROXY. With `ca`, it trusts only that CA. The caller destroys it. */
export function proxyDispatcher(ca?: string): Dispatcher {
  const httpProxy = withScheme(variable('http_proxy'));
  const httpsProxy = withScheme(variable('https_proxy'));
  const trust = ca ? { connect: { ca }, requestTls: { ca } } : {};
  if (!httpProxy && !httpsProxy) return new Agent(trust);
  const noProxy = variable('no_proxy') || 'localhost,127.0.0.1,[::1]';
  return new EnvHttpProxyAgent({ httpProxy, httpsProxy, noProxy, ...trust });
}

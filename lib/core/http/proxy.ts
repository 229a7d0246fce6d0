import { Agent, Dispatcher, ProxyAgent } from 'undici';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { proxyVariable, type Variable, variable } from './proxy-variable';

export { fetch, request } from 'undici';

/** Throws without quoting the value, which may hold a password. */
function proxyIn(name: Variable): { url: URL; authorization?: string } {
  const given = variable(name);
  try {
    // curl accepts `proxy:3128`, so people write it that way.
    const url = new URL(given.includes('://') ? given : `http://${given}`);
    const login = `${decodeURIComponent(url.username)}:${decodeURIComponent(url.password)}`;
    if (/^https?:$/.test(url.protocol) && url.pathname === '/' && !url.search && !url.hash)
      return {
        url,
        ...(url.username && { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
      };
  } catch {
    // Reported below.
  }
  throw new Error(`${name} ${NOTE.badProxy}`);
}

/** `fetch` would report a 407 as a network error without a cause. */
function reportingRefusal(handler: Dispatcher.DispatchHandlers): Dispatcher.DispatchHandlers {
  const onHeaders = handler.onHeaders?.bind(handler);
  handler.onHeaders = (status, ...rest) => {
    if (status === 407) throw new Error('Proxy response (407)');
    return onHeaders?.(status, ...rest) ?? true;
  };
  return handler;
}

class EnvironmentDispatcher extends Dispatcher {
  private readonly direct: Agent;
  private readonly tunnels = new Map<Variable, ProxyAgent>();

  constructor(private readonly ca: string | undefined) {
    super();
    this.direct = new Agent(ca ? { connect: { ca } } : {});
  }

  override dispatch(options: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandlers): boolean {
    const target = new URL(String(options.origin));
    const name = proxyVariable(target);
    if (!name) return this.direct.dispatch(options, handler);
    const { url, authorization } = proxyIn(name);
    if (target.protocol === 'http:' && url.protocol === 'http:') {
      // No tunnel, because Squid allows CONNECT only to port 443 by default.
      const headers = {
        ...(options.headers as Record<string, string>),
        host: target.host,
        ...(authorization && { 'proxy-authorization': authorization }),
      };
      const forwarded = { ...options, origin: url.origin, path: target.origin + options.path, headers };
      return this.direct.dispatch(forwarded, reportingRefusal(handler));
    }
    const { ca } = this;
    const tunnel =
      this.tunnels.get(name) ??
      new ProxyAgent({ uri: url.origin, token: authorization, ...(ca && { requestTls: { ca } }) });
    this.tunnels.set(name, tunnel);
    return tunnel.dispatch(options, handler);
  }

  override async destroy(): Promise<void> {
    await Promise.all([this.direct, ...this.tunnels.values()].map((agent) => agent.destroy()));
  }
}

/** Returns a dispatcher that honours HTTPS_PROXY, HTTP_PROXY and NO_PROXY. With `ca`, it trusts only that CA. The caller destroys it. */
export const proxyDispatcher = (ca?: string): Dispatcher => new EnvironmentDispatcher(ca);

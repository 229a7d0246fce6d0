import { isIP } from 'node:net';
import type { Host } from '@/lib/api/requests/hosts';
import { show } from '@/lib/core/show';
import type { CredentialInput } from '@/lib/inventory/hosts/credential-schemas';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { Failure } from './failure';

/** The name of a stored credential, or a login with the values of its secrets. */
export type WantedLogin =
  | { credential: string }
  | ({ user: string } & Partial<Omit<CredentialInput, 'name' | 'username' | 'kind'>>);

/** For a host that Deck has, a field that is left out keeps its value. */
export interface WantedHost {
  /** Only for a host that is added. Other clusters may know an existing one by its name. */
  name?: string;
  /** For SSH. */
  address: string;
  port?: number;
  nodeAddress?: string;
  hostKey?: string;
  /** The name or address of a jump host that Deck has. */
  via?: string;
  nodePorts?: Host['nodePorts'];
  allowPlain?: boolean;
  login?: WantedLogin;
}

/** Finds a host by its SSH address, or else by its name or its address for nodes. */
export function hostIn(all: Host[], { address, port }: WantedHost): Host | undefined {
  const is = (text?: string) => text?.toLowerCase() === address.toLowerCase();
  const exact = all.find((host) => is(host.address) && host.port === (port ?? 22));
  const others = all.filter(
    (host) => [host.name, host.address, host.nodeAddress].some(is) && host.port === (port ?? host.port),
  );
  if (exact || others.length < 2) return exact ?? others[0];
  throw new UsageError({
    en: `${show(address)} matches several hosts (${others.map(({ name }) => name).join(', ')}). Give its SSH port`,
    zh: `${show(address)} 匹配多台主机（${others.map(({ name }) => name).join('、')}），请指定 SSH 端口`,
  });
}

export function jumpHostId(all: Host[], { via }: WantedHost): string | undefined {
  if (!via) return undefined;
  const found = hostIn(all, { address: via });
  if (found) return found.id;
  throw new UsageError({
    en: `via: Deck has no host ${show(via)}. Add the jump host first (docs/start/hosts.md)`,
    zh: `via：Deck 中没有主机 ${show(via)}。请先添加跳板机（docs/zh/start/hosts.md）`,
  });
}

/** Stores a login unless Deck has an equal one. No stored credential is ever edited, because other hosts may use it. */
export async function credentialIdOf(login: WantedLogin, { api }: Context): Promise<string> {
  if ('credential' in login) {
    const all = await api.list<{ id: string; name: string }>('/credentials');
    const found = all.find(({ name }) => name === login.credential);
    if (found) return found.id;
    const names = all.map(({ name }) => show(name)).join(', ') || 'none';
    throw new UsageError({
      en: `credential: there is no credential ${show(login.credential)}. This token can use: ${names}`,
      zh: `credential：凭据 ${show(login.credential)} 不存在。此令牌可用的凭据：${all.length > 0 ? names : '无'}`,
    });
  }
  const { user, sudo = 'none', ...rest } = login;
  const body = { ...rest, username: user, sudo, kind: login.privateKey ? 'key' : 'password' };
  return (await api.post<{ id: string }>('/credentials', body)).id;
}

/** A name never stops a deployment: if Deck refuses it, the host goes by its address. */
async function named(host: Host, name: string | undefined, { api, out }: Context): Promise<Host> {
  // P1, P2 and so on are the keys of every spec, so they would name several hosts.
  if (!name || name === host.name || isIP(name) || /^P\d+$/.test(name)) return host;
  try {
    return await api.post<Host>(`/hosts/${host.id}`, { name });
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const { en, zh } = error.problem.text;
    out.progress({
      en: `${host.name} did not get the name ${show(name)}. ${en} You can rename it on the Hosts page.`,
      zh: `未能将 ${host.name} 命名为 ${show(name)}。${zh}可在“主机”页重命名。`,
      targets: ['page hosts'],
    });
    return host;
  }
}

export async function addHost(
  { name, address, port, nodePorts, allowPlain }: WantedHost,
  ids: { credentialId: string; viaId?: string },
  context: Context,
): Promise<Host> {
  const { api, out } = context;
  const added = await api.post<{ ids: string[] }>('/hosts', {
    addresses: address,
    port,
    nodePorts,
    allowPlain,
    ...ids,
  });
  const host = await named(await api.get<Host>(`/hosts/${added.ids[0]}`), name, context);
  out.progress({ en: `Added the host ${host.name}.`, zh: `已添加主机 ${host.name}。` });
  return host;
}

export type HostSettings = Partial<
  Pick<Host, 'credentialId' | 'nodeAddress' | 'viaId' | 'nodePorts' | 'allowPlain'>
>;

export function differs(host: Host, settings: HostSettings): boolean {
  const now = { ...host, nodeAddress: host.nodeAddress ?? host.address };
  return Object.entries(settings).some(
    ([field, value]) => value !== undefined && value !== now[field as keyof HostSettings],
  );
}

export function keepHost(host: Host, { out }: Context): Host {
  out.progress({
    en: `${host.name} is in use, so it keeps its settings and its credential ${host.credential} (user ${host.username}).`,
    zh: `${host.name} 正在使用中，保留其原有设置和凭据 ${host.credential}（用户 ${host.username}）。`,
  });
  return host;
}

/** Changes a host, unless anything but `cluster` depends on it. */
export async function changeHost(
  host: Host,
  settings: HostSettings,
  cluster: string | undefined,
  context: Context,
): Promise<Host> {
  if (!differs(host, settings)) return host;
  try {
    return await context.api.post<Host>(`/hosts/${host.id}`, {
      ...settings,
      ifUnused: { exceptBy: cluster },
      ...(settings.credentialId && { retryLogin: context.flags['retry-login'] }),
    });
  } catch (error) {
    const isInUse = error instanceof Failure && error.problem.code === 'HOST-IN-USE';
    if (!isInUse || differs(host, { nodeAddress: settings.nodeAddress })) throw error;
    return keepHost(host, context);
  }
}

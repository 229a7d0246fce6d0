import net from 'node:net';
import tls from 'node:tls';
import { Client, type Entry, ResultCodeError, type SearchOptions } from 'ldapts';
import { show } from '@/lib/config/show';
import { AppError, isAppError } from '@/lib/errors';
import { untilAborted } from '@/lib/until-aborted';
import { connectionError } from '../connection-error';
import type { LdapConfig, WithSecret } from '../schemas';

const CONNECT_MS = 5000;
const REQUEST_MS = 10_000;

export type Ldap = WithSecret<LdapConfig>;

/** An encrypted connection that is bound as the bind account. */
export interface Connection {
  client: Client;
  config: Ldap;
}

export const serverUrls = ({ urls }: LdapConfig): string[] => urls.split(/[\s,;]+/).filter(Boolean);

/** Returns the LDAP result code of an error that the server reported. */
export const resultCode = (error: unknown): number | undefined =>
  error instanceof ResultCodeError ? error.code : undefined;

/** Busy and unavailable: another server may do better. */
const isTemporary = (error: unknown) => [undefined, 51, 52].includes(resultCode(error));

/** Binds as the bind account; throws LDAP-BIND. */
export async function bindForSearch({ client, config }: Connection): Promise<void> {
  await client.bind(config.bindDn, config.secret).catch((error: Error) => {
    if (isTemporary(error)) throw error;
    throw new AppError('LDAP-BIND', {
      en: 'The directory rejected the bind account.',
      zh: '目录服务拒绝了绑定账户。',
      seen: show(error.message),
      remedy: {
        en: 'Check the bind DN and its password. Also check that the account is not locked or expired.',
        zh: '请检查绑定 DN 及其密码，并确认该账户未被锁定且未过期。',
      },
    });
  });
}

async function startTls(client: Client, url: string, options: tls.ConnectionOptions): Promise<void> {
  await client.startTLS(options).catch((error: Error) => {
    if (resultCode(error) === undefined) throw error;
    throw new AppError('LDAP-STARTTLS', {
      en: `${url} does not offer StartTLS. Deck never sends passwords unencrypted.`,
      zh: `${url} 不支持 StartTLS。Deck 不会以明文发送密码。`,
      seen: show(error.message),
      remedy: {
        en: 'Install a certificate on the directory server, or use its ldaps:// address.',
        zh: '请为目录服务器安装证书，或改用其 ldaps:// 地址。',
      },
    });
  });
}

/** Connects to one server and runs `work`. Throws only AppErrors. */
export async function withServer<T>(
  url: string,
  config: Ldap,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const parsed = new URL(url);
  const isLdaps = parsed.protocol === 'ldaps:';
  const host = parsed.hostname.replace(/^\[|\]$/g, '');
  const port = Number(parsed.port || (isLdaps ? 636 : 389));
  const options = { host, ...(!net.isIP(host) && { servername: host }), ...(config.ca && { ca: config.ca }) };
  let socket: net.Socket | undefined;
  // ldapts would reconnect by itself, unbound and without StartTLS.
  const connectOnce = () => {
    if (socket) throw new Error('Connection closed');
    socket = isLdaps ? tls.connect({ ...options, port }) : net.connect(port, host);
    return socket as tls.TLSSocket;
  };
  const opener = isLdaps ? { createSecureConnection: connectOnce } : { createConnection: connectOnce };
  const connection = { client: new Client({ url, timeout: REQUEST_MS, ...opener }), config };
  const open = async () => {
    if (!isLdaps) await startTls(connection.client, url, { ...options });
    await bindForSearch(connection);
  };
  try {
    await untilAborted(open(), AbortSignal.timeout(CONNECT_MS));
    return await work(connection);
  } catch (error) {
    if (isAppError(error)) throw error;
    if (isTemporary(error)) throw connectionError(url, error);
    throw new AppError('LDAP-SEARCH', {
      en: 'The directory rejected a search.',
      zh: '目录服务拒绝了查询请求。',
      seen: show((error as Error).message),
      remedy: {
        en: 'Check that the base DNs are correct and that the bind account has permission to read them.',
        zh: '请检查 Base DN，并确认绑定账户有读取权限。',
      },
    });
  } finally {
    socket?.destroy();
  }
}

/** Runs `work` on the first server that accepts a connection. */
export async function withDirectory<T>(
  config: Ldap,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  let failure: unknown;
  for (const url of serverUrls(config)) {
    let started = false;
    try {
      return await withServer(url, config, (connection) => {
        started = true;
        return work(connection);
      });
    } catch (error) {
      // A password is tried once: directories lock accounts.
      if (started || (error as AppError).code === 'LDAP-BIND') throw error;
      failure ??= error;
    }
  }
  throw failure;
}

/** Searches below a base DN. A base that is missing or hidden throws LDAP-BASE, so it never looks like an empty result. */
export async function search({ client }: Connection, base: string, options: SearchOptions): Promise<Entry[]> {
  try {
    return (await client.search(base, options)).searchEntries;
  } catch (error) {
    if (!isMissing(error)) throw error;
    throw new AppError('LDAP-BASE', {
      en: `${show(base)} does not exist, or the bind account has no permission to read it.`,
      zh: `${show(base)} 不存在，或绑定账户无权读取。`,
      remedy: {
        en: 'Correct the base DN, or give the bind account read access.',
        zh: '请更正 Base DN，或为绑定账户授予读取权限。',
      },
    });
  }
}

/** Referral, no such object, invalid DN. */
const isMissing = (error: unknown) => [10, 32, 34].includes(resultCode(error) ?? 0);

/** Reads one entry. Returns undefined if it is missing or in another domain. */
export async function readEntry(
  { client }: Connection,
  dn: string,
  attributes: string[],
): Promise<Entry | undefined> {
  try {
    return (await client.search(dn, { scope: 'base', attributes })).searchEntries[0];
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

/** Returns the values of an attribute, whatever case or options (`;range=…`) the server gives its name. */
export function valuesOf(entry: Entry, attribute: string): (string | Buffer)[] {
  return Object.entries(entry)
    .filter(([name]) => name.split(';')[0]?.toLowerCase() === attribute.toLowerCase())
    .flatMap(([, values]) => values);
}

import net from 'node:net';
import tls from 'node:tls';
import { Client, type Entry, ResultCodeError, type SearchOptions } from 'ldapts';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { show } from '@/lib/core/show';
import { connectionError } from '../connection-error';
import type { LdapConfig, WithSecret } from '../schemas';
import { withAdvice } from '../symptoms';

const CONNECT_MS = 5000;
const REQUEST_MS = 10_000;

export type Ldap = WithSecret<LdapConfig>;

/** An encrypted connection that is bound as the bind account. */
export interface Connection {
  client: Client;
  config: Ldap;
  /** A user's password is tried on one server only, because directories lock accounts. */
  hasSentPassword?: boolean;
}

export const serverUrls = ({ urls }: LdapConfig): string[] => urls.split(/[\s,;]+/).filter(Boolean);

/** Returns the LDAP result code of an error that the server reported. */
export const resultCode = (error: unknown): number | undefined =>
  error instanceof ResultCodeError ? error.code : undefined;

/** Busy and unavailable: another server may do better. */
const isTemporary = (error: unknown) => [undefined, 51, 52].includes(resultCode(error));

/** Returns what is unusual about the bind account's settings, to look up the symptom of an error. */
export function bindEvidence({ bindDn, secret }: Ldap): string {
  if (bindDn === '') return NOTE.anonymousBind;
  return secret === secret.trim() ? '' : NOTE.paddedPassword;
}

/** Binds as the bind account; throws LDAP-BIND. */
export async function bindForSearch({ client, config }: Connection): Promise<void> {
  await client.bind(config.bindDn, config.secret).catch((error: Error) => {
    if (isTemporary(error)) throw error;
    throw withAdvice(
      new AppError('LDAP-BIND', {
        en: 'The directory rejected the bind account.',
        zh: '目录服务拒绝了绑定账户。',
        seen: show(error.message),
        remedy: {
          en: 'Check the bind DN and its password. Also check that the account is not locked or expired.',
          zh: '请检查绑定 DN 及其密码，并确认该账户未被锁定且未过期。',
        },
      }),
      `${bindEvidence(config)} ${error.message}`,
    );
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
    throw withAdvice(
      new AppError('LDAP-SEARCH', {
        en: 'The directory rejected a search.',
        zh: '目录服务拒绝了查询请求。',
        seen: show((error as Error).message),
        remedy: {
          en: 'Check that the base DNs are correct and that the bind account has permission to read them.',
          zh: '请检查 Base DN，并确认绑定账户有读取权限。',
        },
      }),
      `${bindEvidence(config)} ${(error as Error).message}`,
    );
  } finally {
    socket?.destroy();
  }
}

/** Runs `work` on the first server that completes it. */
export async function withDirectory<T>(
  config: Ldap,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  let failure: unknown;
  for (const url of serverUrls(config)) {
    let used: Connection | undefined;
    try {
      return await withServer(url, config, (connection) => {
        used = connection;
        return work(connection);
      });
    } catch (error) {
      const { code } = error as AppError;
      const isServerFault = ['SIGN-IN-UNREACHABLE', 'LDAP-SEARCH'].includes(code);
      if (code === 'LDAP-BIND' || used?.hasSentPassword || (used && !isServerFault)) throw error;
      failure ??= error;
    }
  }
  throw failure;
}

/** Searches below a base DN. A base that is missing or hidden throws LDAP-BASE, so it never looks like an empty result. */
export async function search(connection: Connection, base: string, options: SearchOptions): Promise<Entry[]> {
  try {
    return (await connection.client.search(base, options)).searchEntries;
  } catch (error) {
    if (!isMissing(error)) throw error;
    const root = await readEntry(connection, '', { attributes: ['namingContexts'] }).catch(() => undefined);
    const held = root ? valuesOf(root, 'namingContexts').map((dn) => show(String(dn))) : [];
    throw withAdvice(
      new AppError('LDAP-BASE', {
        en: `${show(base)} does not exist, or the bind account has no permission to read it.`,
        zh: `${show(base)} 不存在，或绑定账户无权读取。`,
        seen: held.map((dn) => `namingContexts: ${dn}`).join('\n'),
        remedy: {
          en: 'Correct the base DN, or give the bind account read access.',
          zh: '请更正 Base DN，或为绑定账户授予读取权限。',
        },
      }),
      `${bindEvidence(connection.config)} ${base} ${(error as Error).message}`,
    );
  }
}

/** Referral, no such object, invalid DN. */
const isMissing = (error: unknown) => [10, 32, 34].includes(resultCode(error) ?? 0);

/** Reads one entry. Returns undefined if it is missing, is in another domain or does not match the filter. */
export async function readEntry(
  { client }: Connection,
  dn: string,
  options: SearchOptions = {},
): Promise<Entry | undefined> {
  try {
    return (await client.search(dn, { scope: 'base', attributes: ['1.1'], ...options })).searchEntries[0];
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

import { readFile } from 'node:fs/promises';
import { show } from '@/lib/core/show';
import { readDecoded } from '../read-files';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import type { Output } from './output';
import { readLogin, TOKEN } from './saved-login';

export interface Connection {
  /** Ends with /api/v1. */
  url: URL;
  token: string;
  /** Replaces the certificate authorities that Node.js trusts. */
  ca?: string;
}

export function urlOf(given: string | undefined): URL {
  if (!given)
    throw new UsageError(
      'set DECK_URL or --url to the address of Deck, such as https://deck.example, or run "deck login URL"',
    );
  if (TOKEN.test(given))
    throw new UsageError(
      'give the address of Deck, not the token: other users can read a command’s arguments',
    );
  const url = URL.canParse(given) ? new URL(given) : undefined;
  if (url?.username || url?.password)
    throw new UsageError('the address of Deck cannot contain a user name or password');
  if (!url || !/^https?:$/.test(url.protocol))
    throw new UsageError(`${show(given)}: the address of Deck must start with https:// or http://`);
  return new URL(`${url.pathname.replace(/(\/api\/v1)?\/*$/, '')}/api/v1`, url);
}

/** Returns the address as a user would type it. */
export const addressOf = ({ href }: URL): string => href.replace(/\/api\/v1$/, '');

export function warnIfUnencrypted({ protocol, hostname }: URL, out: Output): void {
  if (protocol === 'http:' && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname))
    out.progress({
      en: 'Warning: the token is sent unencrypted. Use https://.',
      zh: '警告：令牌以明文发送，请改用 https://。',
    });
}

export function checkedToken(token: string, source: string): string {
  if (TOKEN.test(token)) return token;
  throw new UsageError(`${source}: not an API token of Deck. A token is one word that starts with deck_`);
}

/** There is no flag for the token itself, because other users can read a process's arguments. */
export async function givenToken(flags: Flags): Promise<string | undefined> {
  const given = process.env.DECK_TOKEN;
  const file = flags['token-file'] ?? (given ? undefined : process.env.DECK_TOKEN_FILE);
  if (file && /^deck_[\w-]{43}$/.test(file))
    throw new UsageError('give the path of a file that holds the token, not the token itself');
  const token = (file ? (await readDecoded(file)).text : (given ?? '')).trim();
  return file || token ? checkedToken(token, file ?? 'DECK_TOKEN') : undefined;
}

export async function givenAuthority(flags: Flags): Promise<string | undefined> {
  const file = flags.ca ?? process.env.DECK_CA_FILE;
  if (!file) return undefined;
  const text = await readFile(file, 'utf8');
  if (!text.includes('-----BEGIN CERTIFICATE-----'))
    throw new UsageError(`${file}: not a certificate in PEM format`);
  return text;
}

/** Reads Deck's address, the token and the certificate authority from flags, variables or the saved login. Throws `UsageError`. */
export async function connectionOf(flags: Flags): Promise<Connection> {
  const address = flags.url ?? process.env.DECK_URL;
  const url = urlOf(address ?? (await readLogin())?.url);
  const given = await givenToken(flags);
  // An empty variable is a script's mistake, and must not act with the saved login.
  const isEmpty = !given && (process.env.DECK_TOKEN ?? process.env.DECK_TOKEN_FILE) !== undefined;
  const saved = isEmpty || (address && given) ? undefined : await readLogin();
  const own = saved && urlOf(saved.url).href === url.href ? saved : undefined;
  const token = given ?? own?.token;
  if (token) return { url, token, ca: (await givenAuthority(flags)) ?? own?.ca };
  const elsewhere = saved ? `the saved login is only for ${show(saved.url)}: ` : '';
  throw new UsageError(
    `${elsewhere}set DECK_TOKEN, DECK_TOKEN_FILE or --token-file (create a token under My account → API tokens), or run "deck login"`,
  );
}

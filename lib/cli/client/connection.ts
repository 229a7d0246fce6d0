import { show } from '@/lib/core/show';
import type { TokenSource } from '../advice/token';
import { readDecoded } from '../read-files';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import type { Output } from './output';
import { loginFile, readLogin, TOKEN } from './saved-login';

export interface Connection {
  /** Ends with /api/v1. */
  url: URL;
  token: string;
  source: TokenSource;
  /** Replaces the certificate authorities that Node.js trusts. */
  ca?: string;
}

export type Token = Pick<Connection, 'token' | 'source'>;

export function urlOf(given: string | undefined): URL {
  if (!given)
    throw new UsageError({
      en: 'set DECK_URL or --url to the address of Deck, such as https://deck.example, or run "deck login URL"',
      zh: '请通过 DECK_URL 或 --url 指定 Deck 的地址（如 https://deck.example），或执行“deck login URL”',
    });
  if (TOKEN.test(given))
    throw new UsageError({
      en: 'give the address of Deck, not the token: other users can read a command’s arguments',
      zh: '此处应填写 Deck 的地址，而不是令牌：其他用户可以看到命令行参数',
    });
  const url = URL.canParse(given) ? new URL(given) : undefined;
  if (url?.username || url?.password)
    throw new UsageError({
      en: 'the address of Deck cannot contain a user name or password',
      zh: 'Deck 的地址不能包含用户名或密码',
    });
  if (!url || !/^https?:$/.test(url.protocol))
    throw new UsageError({
      en: `${show(given)}: the address of Deck must start with https:// or http://`,
      zh: `${show(given)}：Deck 的地址须以 https:// 或 http:// 开头`,
    });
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
  throw new UsageError({
    en: `${source}: not an API token of Deck. A token is one word that starts with deck_`,
    zh: `${source}：不是 Deck 的 API 令牌。令牌以 deck_ 开头，不含空格`,
  });
}

/** There is no flag for the token itself, because other users can read a process's arguments. */
export async function givenToken(flags: Flags): Promise<Token | undefined> {
  const given = process.env.DECK_TOKEN;
  const file = flags['token-file'] ?? (given ? undefined : process.env.DECK_TOKEN_FILE);
  if (file && /^deck_[\w-]{43}$/.test(file))
    throw new UsageError({
      en: 'give the path of a file that holds the token, not the token itself',
      zh: '请指定令牌文件的路径，而不是令牌本身',
    });
  const token = (file ? (await readDecoded(file)).text : (given ?? '')).trim();
  if (!file && !token) return undefined;
  const source: TokenSource = file
    ? { from: flags['token-file'] ? '--token-file' : 'DECK_TOKEN_FILE', file }
    : { from: 'DECK_TOKEN' };
  return { token: checkedToken(token, file ?? 'DECK_TOKEN'), source };
}

export async function givenAuthority(flags: Flags): Promise<string | undefined> {
  const file = flags.ca ?? process.env.DECK_CA_FILE;
  if (!file) return undefined;
  const { text } = await readDecoded(file);
  if (!text.includes('-----BEGIN CERTIFICATE-----'))
    throw new UsageError({
      en: `${file}: not a certificate in PEM format`,
      zh: `${file}：不是 PEM 格式的证书`,
    });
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
  const token: Token | undefined =
    given ?? (own && { token: own.token, source: { from: 'login', file: loginFile() } });
  if (token) return { url, ...token, ca: (await givenAuthority(flags)) ?? own?.ca };
  const elsewhere = saved ? `the saved login is only for ${show(saved.url)}: ` : '';
  throw new UsageError({
    en: `${elsewhere}set DECK_TOKEN, DECK_TOKEN_FILE or --token-file (create a token under My account → API tokens), or run "deck login"`,
    zh: `${saved ? `保存的登录信息仅适用于 ${show(saved.url)}：` : ''}请设置 DECK_TOKEN、DECK_TOKEN_FILE 或 --token-file（令牌在“我的账户 → API 令牌”页创建），或执行“deck login”`,
  });
}

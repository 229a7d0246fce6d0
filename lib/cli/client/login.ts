import { text } from 'node:stream/consumers';
import { zoned } from '@/lib/core/format/zones';
import { askHidden } from '../hidden-prompt';
import type { Invocation } from '../invocation';
import { UsageError } from '../usage-error';
import { Api } from './api';
import {
  addressOf,
  type Connection,
  checkedToken,
  givenAuthority,
  givenToken,
  type Token,
  urlOf,
  warnIfUnencrypted,
} from './connection';
import type { Context } from './context';
import { EXIT, Failure } from './failure';
import { Output } from './output';
import { loginFile, readLogin, removeLogin, saveLogin } from './saved-login';

type Local = Pick<Context, 'out' | 'flags'>;

async function typedToken({ out }: Local): Promise<string> {
  if (!process.stdin.isTTY) return text(process.stdin);
  out.progress({
    en: 'Create a token in Deck under My account → API tokens.',
    zh: '请在 Deck 的“我的账户 → API 令牌”页创建令牌。',
  });
  const [answer = ''] = await askHidden([out.t({ en: 'Token (hidden): ', zh: '令牌（不显示）：' })]);
  return answer;
}

async function newToken(context: Local): Promise<Token> {
  const typed = context.flags['token-file'] ? '' : (await typedToken(context)).trim();
  if (typed) return { token: checkedToken(typed, 'standard input'), source: { from: 'input' } };
  const token = await givenToken(context.flags);
  if (token) return token;
  throw new UsageError({
    en: 'login needs a token: enter it at the prompt, pipe it in, or use --token-file',
    zh: 'login 需要令牌：请按提示输入、通过管道传入，或使用 --token-file',
  });
}

function noteVariables(out: Output): void {
  for (const name of ['DECK_URL', 'DECK_TOKEN', 'DECK_TOKEN_FILE'].filter((each) => process.env[each]))
    out.progress({
      en: `${name} is set, and takes precedence over a saved login.`,
      zh: `已设置 ${name}，它优先于保存的登录信息。`,
    });
}

/**
 * An address copied from the browser ends in a page, but a proxy may also serve Deck below a path. So this returns the
 * longest part of the address at which Deck responds, asking without the token.
 */
async function withoutPage(anonymous: Connection): Promise<URL> {
  const { origin, pathname } = anonymous.url;
  const parts = pathname.split('/').slice(1, -2);
  if (parts.length === 0) return anonymous.url;
  for (let count = parts.length; count >= 0; count--) {
    const url = urlOf([origin, ...parts.slice(0, count)].join('/'));
    try {
      const { info } = await new Api({ ...anonymous, url }).get<{ info?: { title?: string } }>(
        '/openapi.json',
      );
      if (info?.title?.includes('Deck')) return url;
    } catch (error) {
      if (!(error instanceof Failure) || /^CLIENT-(UNREACHABLE|CERTIFICATE|VERSION)/.test(error.problem.code))
        throw error;
    }
  }
  return anonymous.url;
}

/** Checks an address and a token, and only then saves them. */
async function checkAndSave(argument: string | undefined, context: Local): Promise<number> {
  const { out, flags } = context;
  // Logging in is also how a damaged file gets replaced.
  const before = await readLogin().catch(() => undefined);
  const typed = urlOf(argument || flags.url || process.env.DECK_URL || before?.url);
  const isSameServer = before && urlOf(before.url).origin === typed.origin;
  const ca = (await givenAuthority(flags)) ?? (isSameServer ? before.ca : undefined);
  warnIfUnencrypted(typed, out);
  const { token, source } = await newToken(context);
  const url = await withoutPage({ url: typed, token: '', source, ca });
  const address = addressOf(url);
  const { name, owner, expiresAt } = await new Api({ url, token, source, ca }).get<
    Record<string, string | undefined>
  >('/token');
  if (!expiresAt)
    throw new UsageError({
      en: `${address}: the response did not come from Deck’s API`,
      zh: `${address}：响应并非来自 Deck 的 API`,
    });
  await saveLogin({ url: address, token, ca });
  const file = loginFile();
  const until = zoned(Date.parse(expiresAt));
  out.line({
    en: `Logged in to ${address} as ${owner}. The token “${name}” expires at ${until}.\nSaved in ${file}`,
    zh: `已以 ${owner} 的身份登录 ${address}。令牌“${name}”将于 ${until} 过期。\n已保存到 ${file}`,
  });
  noteVariables(out);
  out.result({ url: address, name, owner, expiresAt, file });
  return EXIT.ok;
}

export async function login({ argument, flags, locale }: Invocation): Promise<number> {
  const out = new Output(flags.json ?? false, locale);
  const code = await checkAndSave(argument, { out, flags }).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    out.problem(error.shown);
    out.result({ error: error.problem });
    return error.exitCode;
  });
  out.end();
  return code;
}

export async function logout({ flags, locale }: Invocation): Promise<number> {
  const out = new Output(flags.json ?? false, locale);
  const removed = await removeLogin();
  out.line(
    removed
      ? {
          en: 'Removed the saved login. The token stays valid until it expires, or you revoke it under My account → API tokens.',
          zh: '已删除保存的登录信息。令牌在过期前仍然有效，可在“我的账户 → API 令牌”页吊销。',
        }
      : { en: 'There is no saved login.', zh: '没有保存的登录信息。' },
  );
  noteVariables(out);
  out.result({ removed });
  out.end();
  return EXIT.ok;
}

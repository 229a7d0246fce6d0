import type { Problem } from '@/lib/api/schemas';
import { zoned } from '@/lib/core/format/zones';
import { joinTexts, type Text } from '@/lib/core/text';

/** Where a token came from. */
export type TokenSource =
  | { from: 'DECK_TOKEN' | 'input' }
  | { from: 'DECK_TOKEN_FILE' | '--token-file' | 'login'; file: string };

function originOf(source: TokenSource): Text {
  if (!('file' in source))
    return source.from === 'input'
      ? { en: 'This is the token that you entered.', zh: '该令牌是您刚才输入的。' }
      : { en: 'The token came from the variable DECK_TOKEN.', zh: '该令牌来自环境变量 DECK_TOKEN。' };
  const { from, file } = source;
  return from === 'login'
    ? { en: `The token came from the saved login in ${file}.`, zh: `该令牌来自 ${file} 中保存的登录信息。` }
    : { en: `The token came from ${file}, named by ${from}.`, zh: `该令牌来自 ${from} 指定的文件 ${file}。` };
}

function replacement({ from }: TokenSource): Text {
  const create = {
    en: 'Create a token in Deck under My account → API tokens, and save it with "deck login".',
    zh: '请在 Deck 的“我的账户 → API 令牌”页创建令牌，再执行“deck login”保存。',
  };
  if (!from.startsWith('DECK_')) return create;
  return joinTexts(create, {
    en: `A saved login is used only after you unset ${from}.`,
    zh: `取消设置 ${from} 后，才会使用保存的登录信息。`,
  });
}

/** Says where a rejected token came from, and replaces the advice about HTTP headers. */
export function tokenAdvice(problem: Problem, source: TokenSource): Problem {
  // A paused token has its own remedy, because it can work again.
  const own = problem.isTemporary ? problem.remedy : undefined;
  return { ...problem, remedy: joinTexts(originOf(source), own ?? replacement(source)) };
}

/** Says that the token in use expires soon, and how to replace it. */
export function expiryNote(at: number, source: TokenSource): Text {
  const until = zoned(at);
  const note = { en: `Note: the API token expires on ${until}.`, zh: `提示：API 令牌将于 ${until} 过期。` };
  return [note, originOf(source), replacement(source)].reduce(joinTexts);
}

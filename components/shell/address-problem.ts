import type { ShownError } from '@/components/ui/error-notice';
import { isFromDeck } from '@/server/own-origin.mjs';

export interface ServerView {
  deckUrl: string;
  /** The host name and port with which the request reached Deck. */
  host: string;
}

/** Returns why signing in cannot work at the browser's address. Browsers count localhost as secure even without HTTPS. */
export function addressProblem(
  { deckUrl, host }: ServerView,
  origin: string,
  isSecure: boolean,
): ShownError | undefined {
  if (deckUrl.startsWith('https:') && !isSecure)
    return {
      code: 'SIGN-IN-NEEDS-HTTPS',
      text: { en: 'You cannot sign in over plain HTTP.', zh: '无法通过 HTTP 登录。' },
      remedy: {
        en: `Open ${deckUrl} instead. If Deck has no HTTPS address, correct DECK_URL and restart Deck.`,
        zh: `请改为访问 ${deckUrl}。若 Deck 没有 HTTPS 地址，请更正 DECK_URL 后重启 Deck。`,
      },
    };
  if (isFromDeck({ method: 'POST', headers: { origin, host } }, deckUrl)) return undefined;
  return {
    code: 'PROXY-HOST',
    text: {
      en: 'Forms do not work at this address, because a proxy changes it on the way to Deck.',
      zh: '代理在转发时改写了访问地址，因此无法在该地址下提交表单。',
    },
    seen: `${origin} → ${host}`,
    remedy: {
      en: `Set DECK_URL to ${origin} and restart Deck. Or have the proxy pass the Host header with its port (nginx: proxy_set_header Host $http_host).`,
      zh: `请将 DECK_URL 设为 ${origin} 后重启 Deck，或让代理转发带端口的 Host 请求头（nginx：proxy_set_header Host $http_host）。`,
    },
  };
}

// Decides whether a request comes from one of Deck's own pages. The sign-in page uses it too, to warn in advance.

/** @typedef {import('node:http').IncomingHttpHeaders} Headers */

const LOCAL = /^(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

/**
 * Returns the host that the browser asked for, as far as the proxies report it. Each proxy appends to the list.
 * @param {Headers} headers
 */
export const hostOf = (headers) =>
  String(headers['x-forwarded-host'] ?? headers.host ?? '')
    .split(',')[0]
    ?.trim() ?? '';

/**
 * Returns whether a request comes from a page at DECK_URL, however a proxy has rewritten its Host header. A local
 * DECK_URL names each user's own machine, where any program may serve pages, so there only the port may be missing.
 * @param {Headers} headers
 * @param {string} deckUrl
 */
export function isFromDeckUrl(headers, deckUrl) {
  const { origin, hostname } = new URL(deckUrl);
  return headers.origin === origin && (!LOCAL.test(hostname) || hostOf(headers) === hostname);
}

/**
 * Sandboxed pages and files send the origin `null`. Older browsers lack `URL.canParse`.
 * @param {string} origin
 */
function urlOf(origin) {
  try {
    return new URL(origin);
  } catch {
    return undefined;
  }
}

/**
 * If Deck is served over HTTPS, the same host over plain HTTP is a different origin.
 * @param {string} origin
 * @param {Headers} headers
 * @param {string} deckUrl
 */
function isOwn(origin, headers, deckUrl) {
  const given = urlOf(origin);
  const deck = new URL(deckUrl);
  if (given?.host !== hostOf(headers)) return false;
  return given.host !== deck.host || given.protocol === deck.protocol || deck.protocol === 'http:';
}

/**
 * Returns whether a request comes from one of Deck's pages or from no page at all. Every browser sends the origin
 * with requests that could change something.
 * @param {{ method?: string, headers: Headers }} request
 * @param {string} deckUrl
 */
export function isFromDeck({ method, headers }, deckUrl) {
  if (headers.origin !== undefined)
    return isFromDeckUrl(headers, deckUrl) || isOwn(headers.origin, headers, deckUrl);
  const site = headers['sec-fetch-site'];
  const near = site === undefined || site === 'same-origin' || site === 'none';
  // Links from other sites to Deck are allowed.
  return near || (method === 'GET' && headers['sec-fetch-mode'] === 'navigate');
}

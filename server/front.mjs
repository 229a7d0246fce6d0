// Checks that run on every request before it reaches Next, so that no page, action or route can omit them.
import { randomBytes } from 'node:crypto';
import { hostOf, isFromDeck, isFromDeckUrl } from './own-origin.mjs';

/** @typedef {import('node:http').IncomingMessage} Request */
/** @typedef {import('node:http').ServerResponse} Response */
/** @typedef {{ deckUrl: string, behindProxy?: boolean }} Options */

const WHOLE_MS = 60_000;
/** The addresses of the requests that take a file, in the console and the API. */
export const UPLOAD = /^\/api\/(upload\w+|v1\/[^?]+\/upload)(\?|$)/;
const WARN_AGAIN_MS = 3_600_000;

/**
 * Signs of a wrongly configured proxy, each with the line for Deck's log.
 * @type {[isMade: (request: Request, options: Options) => unknown, line: (request: Request) => string][]}
 */
const MISTAKES = [
  [
    // After an action that redirects, Next repeats the request to Deck with this header, and with Deck's nonce.
    ({ headers }, { behindProxy }) => !behindProxy && headers['x-forwarded-for'] && !headers['x-nonce'],
    () =>
      'ignored the X-Forwarded-For header of a request. If Deck can be reached only through your own reverse proxy, set DECK_TRUST_PROXY=1, or all users share its address in the audit log and in sign-in limits. Otherwise leave it unset, because any client can send this header.',
  ],
  [
    ({ headers }) => /[^/]/.test(String(headers['x-forwarded-prefix'] ?? '')),
    () => 'a proxy serves Deck under a path, which does not work. Give Deck its own host name or port.',
  ],
  [
    (request, { deckUrl }) => request.headers.origin && !isFromDeck(request, deckUrl),
    ({ headers }) =>
      `FOREIGN-PAGE: rejected a request from ${JSON.stringify(headers.origin?.slice(0, 200))} to ${JSON.stringify(hostOf(headers).slice(0, 200))}. If the first is Deck's address, set DECK_URL to it.`,
  ],
];

/**
 * Returns a function that logs a request's mistakes, each kind at most once an hour.
 * @param {Options} options
 * @returns {(request: Request) => void}
 */
function mistakeLog(options) {
  /** @type {Map<unknown, number>} */
  const loggedAt = new Map();
  return (request) => {
    for (const [isMade, line] of MISTAKES) {
      if (!isMade(request, options) || Date.now() - (loggedAt.get(line) ?? 0) < WARN_AGAIN_MS) continue;
      loggedAt.set(line, Date.now());
      console.warn(`deck: ${line(request)}`);
    }
  };
}

/**
 * @param {Request} request
 * @param {Response} response
 */
function refuse({ headers }, response) {
  const error = {
    code: 'FOREIGN-PAGE',
    text: {
      en: 'Deck takes requests from its own pages only.',
      zh: 'Deck 仅接受来自自身页面的请求。',
    },
    seen: `${headers.origin ?? headers['sec-fetch-site']} → ${headers.host}`,
    remedy: {
      en: 'Behind a proxy, have it pass the Host header on unchanged, and set DECK_URL to the address that browsers use.',
      zh: '若使用反向代理，请原样转发 Host 请求头，并将 DECK_URL 设为浏览器访问的地址。',
    },
  };
  response.writeHead(403, {
    'Content-Type': 'application/json; charset=utf-8',
    'Cache-Control': 'no-store',
    Connection: 'close',
  });
  response.end(JSON.stringify({ error }));
}

/**
 * An upload may take hours as long as it makes progress. Any other incomplete request is aborted soon.
 * @param {Request} request
 * @param {Response} response
 * @param {number} wholeMs
 */
function endHalfSent(request, response, wholeMs) {
  let before = 0;
  const inspect = setInterval(() => {
    const { bytesRead } = request.socket;
    const underWay = UPLOAD.test(request.url ?? '') && !response.writableEnded && bytesRead > before;
    before = bytesRead;
    if (!request.complete && !underWay) request.destroy();
  }, wholeMs);
  inspect.unref();
  request.once('close', () => clearInterval(inspect));
}

/**
 * Next gives its scripts the nonce that it finds in the request's policy. A `proxy.ts` could set it too, but would
 * make Next keep a copy of every body.
 * @param {Request} request
 * @param {Response} response
 */
function allowScripts(request, response) {
  const nonce = randomBytes(16).toString('base64');
  const development = process.env.NODE_ENV === 'development' ? " 'unsafe-eval'" : '';
  const policy = `script-src 'self' 'nonce-${nonce}'${development}; object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'`;
  request.headers['content-security-policy'] = policy;
  request.headers['x-nonce'] = nonce;
  response.setHeader('Content-Security-Policy', policy);
}

/**
 * Wraps `listener` so that it rejects cross-origin pages, aborts incomplete requests and sets the script policy.
 * X-Forwarded-For is trusted only behind a proxy that the administrator has declared, so that a client cannot
 * choose the address that Deck records for it.
 * @param {import('node:http').RequestListener} listener
 * @param {Options & { wholeMs?: number }} options
 * @returns {import('node:http').RequestListener}
 */
export function guarded(listener, { deckUrl, behindProxy = false, wholeMs = WHOLE_MS }) {
  const logMistakes = mistakeLog({ deckUrl, behindProxy });
  return (request, response) => {
    logMistakes(request);
    if (!behindProxy) delete request.headers['x-forwarded-for'];
    endHalfSent(request, response, wholeMs);
    if (!isFromDeck(request, deckUrl)) return refuse(request, response);
    if (isFromDeckUrl(request.headers, deckUrl)) {
      // Next compares the origin with these headers too.
      request.headers.host = new URL(deckUrl).host;
      request.headers['x-forwarded-host'] = request.headers.host;
    }
    allowScripts(request, response);
    // Next does not tell a layout its address, which a guest returns to after sign-in.
    request.headers['x-deck-page'] = request.url;
    return listener(request, response);
  };
}

/**
 * Makes a server treat requests with an `Upgrade` header as ordinary ones. Deck serves no WebSocket, and Next's
 * listener would get them unchecked and keep their connections open.
 * @param {import('node:http').Server} server
 */
export function ignoreUpgrades(server) {
  server.on('newListener', (event) => {
    if (event === 'upgrade') process.nextTick(() => server.removeAllListeners('upgrade'));
  });
}

// Checks that run on every request before it reaches Next, so that no page, action or route can omit them.
import { randomBytes } from 'node:crypto';

const WHOLE_MS = 60_000;
const UPLOAD = '/api/packages/upload';

/** If Deck is served over HTTPS, the same host over plain HTTP is a different origin. */
function isOwn(origin, headers, deckUrl) {
  // Sandboxed pages and files send `null`.
  if (!URL.canParse(origin)) return false;
  const [given, deck] = [new URL(origin), new URL(deckUrl)];
  if (given.host !== (headers['x-forwarded-host'] ?? headers.host)) return false;
  return given.host !== deck.host || given.protocol === deck.protocol || deck.protocol === 'http:';
}

/**
 * Returns whether a request comes from one of Deck's pages or from no page at all. Every browser sends the origin
 * with requests that could change something.
 */
export function isFromDeck({ method, headers }, deckUrl) {
  if (headers.origin !== undefined) return isOwn(headers.origin, headers, deckUrl);
  const near = ['same-origin', 'none', undefined].includes(headers['sec-fetch-site']);
  // Links from other sites to Deck are allowed.
  return near || (method === 'GET' && headers['sec-fetch-mode'] === 'navigate');
}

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

/** An upload may take hours as long as it makes progress. Any other incomplete request is aborted soon. */
function endHalfSent(request, response, wholeMs) {
  let before = 0;
  const inspect = setInterval(() => {
    const { bytesRead } = request.socket;
    const underWay = request.url.startsWith(UPLOAD) && !response.writableEnded && bytesRead > before;
    before = bytesRead;
    if (!request.complete && !underWay) request.destroy();
  }, wholeMs);
  inspect.unref();
  request.once('close', () => clearInterval(inspect));
}

/**
 * Next gives its scripts the nonce that it finds in the request's policy. A `proxy.ts` could set it too, but would
 * make Next keep a copy of every body.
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
 */
export function guarded(listener, { deckUrl, behindProxy = false, wholeMs = WHOLE_MS }) {
  return (request, response) => {
    if (!behindProxy) delete request.headers['x-forwarded-for'];
    endHalfSent(request, response, wholeMs);
    if (!isFromDeck(request, deckUrl)) return refuse(request, response);
    allowScripts(request, response);
    return listener(request, response);
  };
}

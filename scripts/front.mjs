// What every request passes before Next sees it, whatever it asks for: pages, actions and routes alike, so that none can forget it.
import { randomBytes } from 'node:crypto';

const WHOLE_MS = 60_000;
const UPLOAD = '/api/packages/upload';

/** The same name by plain HTTP is another origin where Deck is reached by HTTPS. */
function isOwn(origin, headers, deckUrl) {
  // Sandboxed pages and files send `null`.
  if (!URL.canParse(origin)) return false;
  const [given, deck] = [new URL(origin), new URL(deckUrl)];
  if (given.host !== (headers['x-forwarded-host'] ?? headers.host)) return false;
  return given.host !== deck.host || given.protocol === deck.protocol || deck.protocol === 'http:';
}

/** Returns whether a request comes from a page of Deck or from no page at all. Every browser names the origin of what could change something. */
export function isFromDeck({ method, headers }, deckUrl) {
  if (headers.origin !== undefined) return isOwn(headers.origin, headers, deckUrl);
  const near = ['same-origin', 'none', undefined].includes(headers['sec-fetch-site']);
  // A link from elsewhere may lead to Deck.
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

/** An upload may take hours while it makes progress. Any other incomplete request is ended soon. */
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

/** Next gives its scripts the nonce that it finds in the request's policy. A `proxy.ts` could set it as well, but has Next keep a copy of every body. */
function allowScripts(request, response) {
  const nonce = randomBytes(16).toString('base64');
  const development = process.env.NODE_ENV === 'development' ? " 'unsafe-eval'" : '';
  const policy = `script-src 'self' 'nonce-${nonce}'${development}; object-src 'none'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'`;
  request.headers['content-security-policy'] = policy;
  request.headers['x-nonce'] = nonce;
  response.setHeader('Content-Security-Policy', policy);
}

/**
 * Returns a request listener that refuses pages of other origins, ends requests that do not become whole, and says which scripts may run, before `listener` is asked.
 * X-Forwarded-For counts only behind a proxy that the administrator has declared: a client must not choose the address that Deck notes for it.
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

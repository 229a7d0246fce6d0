import { once } from 'node:events';
import {
  createServer,
  type OutgoingHttpHeaders,
  type RequestListener,
  request,
  type Server,
} from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, expect, test, vi } from 'vitest';
import { guarded, ignoreUpgrades } from './front.mjs';
import { isFromDeck } from './own-origin.mjs';

const deckUrl = 'https://deck.example';
const here = { host: 'deck.example' };

test('a request from another origin is rejected, whatever its method', () => {
  const foreign = [
    'null',
    'not an origin',
    'http://deck.example',
    'https://deck.example:8443',
    'https://sub.deck.example',
    'https://deck.example.elsewhere.example',
  ];
  for (const method of ['GET', 'POST', 'PUT', 'PATCH', 'DELETE']) {
    for (const origin of foreign)
      expect(isFromDeck({ method, headers: { ...here, origin } }, deckUrl), `${method} ${origin}`).toBe(
        false,
      );
    expect(isFromDeck({ method, headers: { ...here, origin: deckUrl } }, deckUrl)).toBe(true);
  }
  const local = { host: '10.0.0.5:3000', origin: 'http://10.0.0.5:3000' };
  expect(isFromDeck({ method: 'POST', headers: local }, deckUrl)).toBe(true);
});

test('another site may link to Deck, but may not embed it or post to it', () => {
  for (const site of ['cross-site', 'same-site']) {
    const from = (method: string, mode: string) =>
      isFromDeck({ method, headers: { ...here, 'sec-fetch-site': site, 'sec-fetch-mode': mode } }, deckUrl);
    expect(from('GET', 'navigate')).toBe(true);
    expect(from('GET', 'no-cors')).toBe(false);
    expect(from('POST', 'navigate')).toBe(false);
  }
  // Supervisors, Prometheus and scripts are not browser pages.
  expect(isFromDeck({ method: 'POST', headers: here }, deckUrl)).toBe(true);
});

let server: Server | undefined;
afterEach(() => server?.close());

async function listen(listener: RequestListener, wholeMs: number): Promise<number> {
  const made = createServer(guarded(listener, { deckUrl, wholeMs }));
  made.requestTimeout = 0;
  server = made;
  await new Promise<void>((resolve) => made.listen(0, '127.0.0.1', resolve));
  return (made.address() as AddressInfo).port;
}

/** Sends a partial request. Returns what was received once the connection closes. */
function halfSent(port: number, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () =>
      socket.write(`POST ${path} HTTP/1.1\r\nHost: deck.example\r\nContent-Length: 1000\r\n\r\nhalf`),
    );
    let text = '';
    socket.on('data', (part) => (text += part));
    socket.on('close', () => resolve(text));
    socket.on('error', reject);
  });
}

test('an incomplete request is closed, whether or not a response was sent', async () => {
  const port = await listen((request, response) => {
    if (request.url === '/refused') response.writeHead(401).end();
    else request.resume();
  }, 50);
  expect(await halfSent(port, '/refused')).toContain('401');
  expect(await halfSent(port, '/sign-in')).toBe('');
  expect(await halfSent(port, '/api/uploadPackage?name=x')).toBe('');
});

test('each response has a fresh CSP script nonce, which is passed to Next in the request headers', async () => {
  const port = await listen((request, response) => {
    response.end(JSON.stringify([request.headers['x-nonce'], request.headers['content-security-policy']]));
  }, 60_000);
  const ask = async () => {
    const answer = await fetch(`http://127.0.0.1:${port}/`, { headers: { 'x-nonce': 'chosen' } });
    const [nonce, policy] = await answer.json();
    expect(answer.headers.get('content-security-policy')).toBe(policy);
    expect(policy).toContain(`script-src 'self' 'nonce-${nonce}';`);
    return nonce;
  };
  expect(await ask()).not.toBe(await ask());
});

test.each([
  ['drops the port', 'http://127.0.0.1:8081', { host: '127.0.0.1' }],
  ['adds the default port', deckUrl, { host: 'deck.example:443' }],
  ['sends its upstream address', deckUrl, { host: '127.0.0.1:3000' }],
  ['sends an inner address', deckUrl, { host: 'deck.example', 'x-forwarded-host': '10.0.0.5:3000' }],
])('a page at DECK_URL works behind a proxy that %s', async (_, url, sent) => {
  const listener: RequestListener = ({ headers }, response) => response.end(headers['x-forwarded-host']);
  expect(await post(listener, url, { ...sent, origin: url })).toBe(new URL(url).host);
});

test('a local DECK_URL does not let a page on the user’s own machine post to another address', () => {
  const local = 'http://127.0.0.1:3000';
  for (const host of ['10.0.0.5:3000', '127.0.0.1:9000'])
    expect(isFromDeck({ method: 'POST', headers: { host, origin: local } }, local)).toBe(false);
});

test('a rejected origin and a proxy’s set-up mistakes are logged with the setting to change', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const proxied = { 'x-forwarded-for': '10.0.0.9', 'x-forwarded-prefix': '/deck' };
  const headers = { ...proxied, host: 'other.example', origin: 'http://other.example:8081' };
  expect(await post(() => undefined, deckUrl, headers)).toContain('FOREIGN-PAGE');
  const log = warn.mock.calls.join('\n');
  warn.mockRestore();
  for (const part of ['FOREIGN-PAGE', 'other.example:8081', 'DECK_TRUST_PROXY=1', 'under a path'])
    expect(log).toContain(part);
});

test('a request that Next repeats to Deck itself is not taken for a proxy', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  // After an action that redirects, Next fetches the new page with the request's headers and the client's address.
  const redirecting: RequestListener = ({ method, headers, socket }, response) => {
    if (method === 'GET') return void response.end('page');
    const repeated = { ...headers, 'x-forwarded-for': socket.remoteAddress };
    request({ host: '127.0.0.1', port: socket.localPort, headers: repeated, agent: false }, (page) =>
      page.pipe(response),
    ).end();
  };
  expect(await post(redirecting, deckUrl, {})).toBe('page');
  const log = warn.mock.calls.join('\n');
  warn.mockRestore();
  expect(log).toBe('');
});

async function post(listener: RequestListener, url: string, headers: OutgoingHttpHeaders): Promise<string> {
  server = createServer(guarded(listener, { deckUrl: url }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const sent = request({ host: '127.0.0.1', port, method: 'POST', headers, agent: false }).end();
  return text((await once(sent, 'response'))[0]);
}

test('a request that asks for another protocol is checked and answered like any other', async () => {
  const port = await listen((_, response) => response.end('served'), 60_000);
  ignoreUpgrades(server!);
  // Next adds such a listener after the server is made.
  server!.on('upgrade', (_, socket) => socket.end('HTTP/1.1 500 Unchecked\r\n\r\n'));
  const status = async (origin: string) => {
    const headers = { connection: 'Upgrade', upgrade: 'h2c', origin };
    const [answer] = await once(
      request({ host: '127.0.0.1', port, headers, agent: false }).end(),
      'response',
    );
    answer.destroy();
    return answer.statusCode;
  };
  expect([await status(deckUrl), await status('https://elsewhere.example')]).toEqual([200, 403]);
});

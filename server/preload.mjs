// Loaded before Next. Node aborts any request that is incomplete after five minutes, which would break a large
// package upload over a slow link. front.mjs aborts incomplete requests instead. Headers must still arrive within a
// minute.
import http from 'node:http';
import { setFlagsFromString } from 'node:v8';
import { guarded, ignoreUpgrades } from './front.mjs';
import { serveTls } from './tls.mjs';

// On a large machine, V8 lets the heap grow to four times its live size before it collects garbage.
setFlagsFromString('--heap-growing-percent=60');
// Optimizing Prisma's query compiler takes much memory, and it rarely runs (ADR 066).
setFlagsFromString('--no-wasm-dynamic-tiering');
setFlagsFromString('--no-wasm-tier-up');

const options = {
  deckUrl: process.env.DECK_URL ?? 'http://localhost:3000',
  behindProxy: process.env.DECK_TRUST_PROXY === '1',
};
/**
 * A Deck that is not the active one responds without Next (lib/deck-recovery/standby/notice.ts).
 * @param {http.RequestListener} listener
 * @returns {http.RequestListener}
 */
const unlessNotice = (listener) => (request, response) =>
  (globalThis.deckNotice ?? listener)(request, response);

/** @param {import('node:http').Server} server */
function configure(server) {
  server.requestTimeout = 0;
  // The development server reloads pages through a WebSocket.
  if (process.env.NODE_ENV !== 'development') ignoreUpgrades(server);
  server.on('error', (/** @type {import('./fault.mjs').Fault} */ error) => {
    if (error.syscall !== 'listen' && error.syscall !== 'getaddrinfo') return;
    const address = `${error.address ?? error.hostname}:${error.port ?? process.env.PORT}`;
    console.error(`deck: cannot listen on ${address} (${error.code}). Choose another PORT or HOST.`);
    process.exit(1);
  });
  const { DECK_TLS_CERT: cert, DECK_TLS_KEY: key } = process.env;
  if (cert && key) process.on('SIGHUP', serveTls(server, { cert, key }, process.env));
  return server;
}

http.createServer = new Proxy(http.createServer, {
  apply(create, _this, /** @type {(http.ServerOptions | http.RequestListener)[]} */ args) {
    const wrapped = args.map((each) =>
      typeof each === 'function' ? guarded(unlessNotice(each), options) : each,
    );
    return configure(Reflect.apply(create, http, wrapped));
  },
});
if (process.env.DECK_SUPERVISED === '1') {
  // Child processes must not inherit this.
  process.env.DECK_SUPERVISED = '';
  process.stdin
    .on('end', () => process.kill(process.pid, 'SIGTERM'))
    .resume()
    .unref();
}
// Deck does not start without this flag (instrumentation.node.ts).
globalThis.deckFront = true;

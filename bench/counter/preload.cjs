// Logs each SQL statement, SSH command and node session to COUNT_LOG. See "The counter" in ../README.md.
// It wraps the packages that stay outside Deck's bundle, so it counts the same way in any checkout.
const { AsyncLocalStorage } = require('node:async_hooks');
const { openSync, writeSync } = require('node:fs');
const { Server } = require('node:http');
const Module = require('node:module');
const { callText, commandText, queryText, statementText } = require('./texts.cjs');

const { COUNT_LOG, COUNT_ONLY = '', COUNT_DETAILS } = process.env;
/** @type {AsyncLocalStorage<{ request: string, requestAt: number }>} */
const requests = new AsyncLocalStorage();
// Tests replace the clock.
const { now } = Date;
/** @type {number | undefined} */
let file;

/**
 * Writes at once, so that threads share one log and a killed process loses nothing.
 * @param {import('./log').Kind} kind
 * @param {() => string} [describe]
 */
function record(kind, describe) {
  file ??= openSync(COUNT_LOG, 'a', 0o600);
  const details = COUNT_DETAILS && { text: describe?.(), ...requests.getStore() };
  writeSync(file, `${JSON.stringify({ at: now(), kind, ...details })}\n`);
}

/**
 * @param {object} target
 * @param {string} method
 * @param {(self: any, first: any) => void} observe
 */
function before(target, method, observe) {
  const original = target[method];
  target[method] = function (...args) {
    observe(this, args[0]);
    return original.apply(this, args);
  };
}

/** @param {typeof import('libsql')} Database */
function countStatements({ prototype }) {
  const count = (sql) => record('statements', () => statementText(sql));
  const sqlOf = new WeakMap();
  const { prepare } = prototype;
  let isWrapped = false;
  before(prototype, 'exec', (_, sql) => count(sql));
  prototype.prepare = function (sql) {
    const statement = prepare.call(this, sql);
    sqlOf.set(statement, sql);
    // libSQL does not export this class. Its `all` calls `iterate`.
    for (const method of isWrapped ? [] : ['run', 'get', 'iterate'])
      before(Object.getPrototypeOf(statement), method, (self) => count(sqlOf.get(self)));
    isWrapped = true;
    return statement;
  };
}

/** @param {typeof import('ssh2').Client} Client */
function countCommands({ prototype }) {
  before(prototype, 'exec', (_, line) => record('commands', () => commandText(line)));
  before(prototype, 'sftp', () => record('sftp'));
  before(prototype, 'connect', () => record('logins'));
}

/** @param {{ Channel: typeof import('node:stream').Duplex }} exported */
function countQueries({ Channel }) {
  before(Channel.prototype, 'write', (_, data) => {
    const text = queryText(data);
    if (text) record('queries', () => text);
  });
}

/** @param {typeof import('ws').WebSocket} WebSocket */
function countSessions({ prototype }) {
  // Only a client's socket has a URL. It gets its connection when the handshake has succeeded.
  before(prototype, 'setSocket', ({ url }) => url && record('sessions', () => `port ${new URL(url).port}`));
  before(prototype, 'send', ({ url }, data) => url && record('calls', () => callText(data)));
  if (COUNT_DETAILS) timeAnswers(prototype);
}

/**
 * Logs how long each call waited for its node. A session has one call at a time.
 * @param {import('ws').WebSocket} prototype
 */
function timeAnswers(prototype) {
  const answers = openSync(`${COUNT_LOG}.answers`, 'a', 0o600);
  const asked = new WeakMap();
  before(prototype, 'send', (self) => self.url && asked.set(self, { from: now(), ...requests.getStore() }));
  before(prototype, 'emit', (self, event) => {
    const call = event === 'message' && asked.get(self);
    if (call) writeSync(answers, `${JSON.stringify({ ...call, to: now() })}\n`);
  });
}

const WRAPPERS = {
  'libsql/index.js': countStatements,
  'ssh2/lib/client.js': countCommands,
  'ssh2/lib/Channel.js': countQueries,
  'ws/lib/websocket.js': countSessions,
};

function wrapOnLoad() {
  const { load } = Module.prototype;
  Module.prototype.load = function (name, ...rest) {
    const result = load.call(this, name, ...rest);
    WRAPPERS[name.split('/node_modules/').at(-1)]?.(this.exports);
    return result;
  };
}

function followRequests() {
  const { emit } = Server.prototype;
  Server.prototype.emit = function (event, ...args) {
    if (event !== 'request') return emit.call(this, event, ...args);
    const request = `${args[0].method} ${args[0].url.split('?')[0]}`;
    return requests.run({ request, requestAt: now() }, () => emit.call(this, event, ...args));
  };
}

// A worker thread has arguments of its own, but inherits the environment.
if (COUNT_LOG && process.argv.join(' ').includes(COUNT_ONLY)) process.env.COUNT_PID = String(process.pid);
if (COUNT_LOG && process.env.COUNT_PID === String(process.pid)) {
  wrapOnLoad();
  if (COUNT_DETAILS) followRequests();
}

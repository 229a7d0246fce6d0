// @needs hosts=0
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as loginGuard from '@/lib/core/access/login-guard';
import { testSession } from '@/lib/testing/dolphindb/peers';
import { outcome } from '@/lib/testing/outcome';
import { DdbInt } from './client';
import { LentSession } from './lent-session';
import * as nodePolicy from './node-policy';
import * as nodes from './nodes';
import { type MovableSession, moveToTunnel } from './private-link';
import { passGate } from './reader-gate';
import type { DdbSession, Session } from './session';
import { guardedLogin } from './session-login';
import { type Attempt, chooseTransport } from './transport';
import { callTimeout } from './transport-errors';

const policy = { expectsHttps: false, publicNames: [], check: async () => undefined };

afterEach(() => vi.restoreAllMocks());

test.each([
  ['is sent', 'x', undefined, 'done', 1],
  ['with a NUL character is not sent', 'x\0y', undefined, 'NUL character', 0],
  ['that is cancelled is not sent', 'x', AbortSignal.abort(), 'was cancelled', 0],
])('a script %s', async (_, script, signal, expected, sent) => {
  const respond = vi.fn(() => new DdbInt(1));
  const session = await testSession(respond);
  expect(await session.run(script, { signal }).then(() => 'done', String)).toContain(expected);
  expect(respond).toHaveBeenCalledTimes(sent);
  expect(session.open).toBe(true);
});

test.each([
  ['never', 'done', 1],
  ['before its turn', 'DDB-CANCELLED', 0],
  ['as its turn comes', 'DDB-CANCELLED', 0],
])('a login that is cancelled %s ends with %s', async (when, expected, sent) => {
  const control = new AbortController();
  if (when === 'before its turn') control.abort();
  const { takeLoginSlot } = loginGuard;
  vi.spyOn(loginGuard, 'takeLoginSlot').mockImplementation(async (...args) => {
    const slot = await takeLoginSlot(...args);
    if (when === 'as its turn comes') control.abort();
    return slot;
  });
  const send = vi.fn(async () => {});
  const limits = { timeoutMs: 60_000, signal: control.signal };
  const login = guardedLogin({ site: `${when}:1` }, { user: 'ann', password: 'x' }, limits, send);
  expect(await outcome(login)).toBe(expected);
  expect(send).toHaveBeenCalledTimes(sent);
});

test.each([
  ['passed', 'done'],
  ['failed', 'DDB-ERROR'],
] as const)('a request whose reader has %s its test ends with %s', async (state, expected) => {
  const tests = [{ version: '3.00.2', at: '', results: [{ reader: 'rows' as const, state }] }];
  vi.spyOn(nodePolicy, 'policyOf').mockResolvedValue({ ...policy, readerTests: async () => tests });
  vi.spyOn(nodes, 'version').mockResolvedValue({ number: '3.00.2' } as never);
  const request = 'select rowNum from getTabletsMeta()';
  expect(await outcome(passGate({} as DdbSession, { host: 'h1', port: 1 }, request, {}))).toBe(expected);
});

test.each([
  ['is repeated on a new session', false, 'done'],
  ['is not repeated if its borrower has left meanwhile', true, 'DDB-TIMEOUT'],
])('a call that timed out %s', async (_, leaves, expected) => {
  const lost = {
    site: 'h1:1',
    open: false,
    call: () => Promise.reject(callTimeout('h1:1', 'version', 1000, true)),
    close() {},
  };
  const fresh = { call: vi.fn(async () => ({ form: 'void' })), close: vi.fn() };
  const reopen = async () => {
    if (leaves) lent.close();
    return fresh as unknown as Session;
  };
  const lent: LentSession = new LentSession(lost as unknown as Session, () => {}, reopen);
  expect(await outcome(lent.call('version'))).toBe(expected);
  expect(fresh.call).toHaveBeenCalledTimes(leaves ? 0 : 1);
  expect(fresh.close).toHaveBeenCalledTimes(leaves ? 1 : 0);
});

test('a session does not move into a tunnel that leads to another service', async () => {
  const server = createServer((_, response) => response.writeHead(404).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const node = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const session = { link: { node, isThroughSsh: false }, moveTo: vi.fn() } as unknown as MovableSession;
  const privacy = { openTunnel: async () => connect(node) } as unknown as nodePolicy.Privacy;
  expect(await moveToTunnel(session, privacy, false)).toMatchObject({ code: 'DDB-UNREACHABLE' });
  expect(session.moveTo).not.toHaveBeenCalled();
});

describe('the choice between TLS and a plain connection', () => {
  type State = 'works' | 'fails' | 'closed';

  test.each<[string, boolean, State, State, string, string[]]>([
    ['takes TLS if the node reports it', false, 'works', 'works', 'done', ['plain', 'tls']],
    ['tries nothing else if the port is closed to TLS', true, 'closed', 'works', 'tls', ['tls']],
    ['tries nothing else if the port is closed', false, 'works', 'closed', 'plain', ['plain']],
    ['reports the plain error if both fail', false, 'fails', 'fails', 'plain', ['plain', 'tls']],
    ['does not fall back if the node reports HTTPS', false, 'fails', 'works', 'tls', ['plain', 'tls']],
  ])('%s', async (site, expectsHttps, tls, plain, expected, attempts) => {
    const tried: string[] = [];
    const connection = {
      open: true,
      certificate: undefined,
      call: async () => ({ form: 'scalar', type: 'STRING', value: 'true' }) as const,
      close() {},
    };
    const attempt = async (isTls: boolean): Promise<Attempt<typeof connection>> => {
      const [code, state] = isTls ? ['tls', tls] : ['plain', plain];
      tried.push(code);
      return state === 'works'
        ? { ok: true, connection }
        : { ok: false, error: { code }, listening: state === 'fails' };
    };
    expect(await outcome(chooseTransport(site, { ...policy, expectsHttps }, attempt, 1000))).toBe(expected);
    expect(tried).toEqual(attempts);
  });
});

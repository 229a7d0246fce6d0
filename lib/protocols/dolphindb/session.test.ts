import { once } from 'node:events';
import http from 'node:http';
import net, { type AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fakePeer, ok, printed } from '@/lib/testing/dolphindb/fake-peer';
import { testPeer, testSession } from '@/lib/testing/dolphindb/peers';
import { outcome } from '@/lib/testing/outcome';
import { DdbInt, DdbString, DdbVectorString } from './client';
import { isDdbError } from './errors';
import { openSession } from './session';
import { openSockets } from './socket';
import { connectTimeout } from './transport-errors';

async function tcp(onSocket: (socket: net.Socket) => void) {
  const sockets = new Set<net.Socket>();
  const server = net.createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => {});
    onSocket(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

describe('opening a session', () => {
  it('reports unreachable when the port is closed', async () => {
    const { port, host, close } = await fakePeer(() => undefined);
    close();
    const error = await openSession({ host, port }).catch((e) => e);
    expect(error.code).toBe('DDB-UNREACHABLE');
    expect(error.detail.seen).toContain('ECONNREFUSED');
  });

  it('reports unreachable for an unresolvable name or a malformed address', async () => {
    expect(
      await outcome(openSession({ host: `${'x'.repeat(64)}.invalid`, port: 1, timeoutMs: 60_000 })),
    ).toBe('DDB-UNREACHABLE');
    expect(await outcome(openSession({ host: 'a b', port: 1 }))).toBe('DDB-UNREACHABLE');
  });

  it('reports unreachable when the port serves HTTP or another protocol', async () => {
    const web = http.createServer((_request, response) => response.writeHead(404).end());
    web.listen(0, '127.0.0.1');
    await once(web, 'listening');
    onTestFinished(() => void web.close());
    const { port } = web.address() as AddressInfo;
    const found = await openSession({ host: '127.0.0.1', port }).catch((e) => e);
    expect([found.code, found.detail.seen]).toEqual(['DDB-UNREACHABLE', 'Unexpected server response: 404']);
    const ssh = await tcp((socket) => socket.write('SSH-2.0-OpenSSH\r\n'));
    expect(await outcome(openSession(ssh))).toBe('DDB-UNREACHABLE');
  });

  it('distinguishes an unreachable host from a node that accepts the connection but never responds', () => {
    const dial = { id: '0', aborted: false, connected: false };
    expect(connectTimeout({ site: 'h:1', dial }, 3000).code).toBe('DDB-UNREACHABLE');
    expect(connectTimeout({ site: 'h:1', dial: { ...dial, connected: true } }, 3000).code).toBe(
      'DDB-TIMEOUT',
    );
  });

  it('times out without leaking a socket when TCP connects but nothing responds', async () => {
    const hole = await tcp(() => {});
    const before = openSockets();
    expect(await outcome(openSession({ ...hole, timeoutMs: 200 }))).toBe('DDB-TIMEOUT');
    expect(openSockets()).toBe(before);
  });

  it('times out when the WebSocket upgrade succeeds but the handshake never completes', async () => {
    const server = await testPeer(
      () => undefined,
      () => {},
      { greets: false },
    );
    expect(await outcome(openSession({ ...server, timeoutMs: 200 }))).toBe('DDB-TIMEOUT');
  });

  it.each([
    ['binary', Buffer.from('hello')],
    ['text', '{"hello":1}'],
  ])('rejects a peer that sends data first as not being DolphinDB (%s)', async (_kind, greeting) => {
    const server = await testPeer(
      () => undefined,
      (socket) => socket.send(greeting),
    );
    const error = await openSession({ ...server, timeoutMs: 60_000 }).catch((e) => e);
    expect(error.code).toBe('DDB-UNREACHABLE');
    expect(error.message).toContain('not a DolphinDB node');
  });

  it('does not mistake another protocol’s greeting for a response', async () => {
    const server = await testPeer(
      () => undefined,
      (socket) => socket.on('message', () => socket.send(Buffer.from('220 ready\n'))),
      { greets: false },
    );
    expect(await outcome(openSession({ ...server, timeoutMs: 60_000 }))).toBe('DDB-UNREACHABLE');
  });

  it('logs nothing to the console and does not patch JSON serialisation of errors or bigints', async () => {
    const spies = (['log', 'warn', 'error', 'info'] as const).map((name) => vi.spyOn(console, name));
    const opened = await testSession((_request, socket) => {
      socket.send(printed('hello\0there'));
      return new DdbString('x');
    });
    await opened.run('1');
    opened.close();
    expect(spies.map((spy) => spy.mock.calls.length)).toEqual([0, 0, 0, 0]);
    for (const spy of spies) spy.mockRestore();
    expect(JSON.stringify(Object.assign(new Error('x'), { password: 'p' }))).toBe('{"password":"p"}');
    expect(() => JSON.stringify(1n)).toThrow(TypeError);
  });
});

describe('calls', () => {
  it('returns plain values and passes typed arguments', async () => {
    const seen: unknown[] = [];
    const opened = await testSession(({ text, args }) => {
      seen.push([text, args]);
      return new DdbVectorString(['a', 'b']);
    });
    const value = await opened.call('f', ['x', true, 3, 5n, ['n1', 'n2'], null, 1.5]);
    expect(seen).toEqual([['f', ['x', true, 3, 5n, ['n1', 'n2'], undefined, 1.5]]]);
    expect(value).toEqual({ form: 'vector', type: 'STRING', items: ['a', 'b'], offset: 0, total: 2 });
  });

  it('delivers printed output in order, before the result', async () => {
    const opened = await testSession((_request, socket) => {
      socket.send(printed('one'));
      socket.send(printed('二'));
      return new DdbInt(3);
    });
    const prints: string[] = [];
    expect(await opened.run('x', { onPrint: (text) => prints.push(text) })).toEqual({
      form: 'scalar',
      type: 'INT',
      value: 3,
    });
    expect(prints).toEqual(['one', '二']);
  });

  it.each([
    ['killed', undefined],
    ['closed with 1000', 1000],
    ['closed with 1001', 1001],
  ])('rejects running and queued calls when the connection is %s', async (_kind, code) => {
    const opened = await testSession((_request, socket) => {
      if (code) socket.close(code);
      else socket.terminate();
      return undefined;
    });
    const codes = await Promise.all([outcome(opened.call('a')), outcome(opened.call('b'))]);
    expect(codes).toEqual(['DDB-CLOSED', 'DDB-CLOSED']);
    expect(opened.open).toBe(false);
    expect(await outcome(opened.call('c'))).toBe('DDB-CLOSED');
  });

  it('rejects a running call when the session is closed by its owner', async () => {
    const opened = await testSession(() => undefined);
    const running = outcome(opened.call('a', [], { timeoutMs: 60_000 }));
    setImmediate(() => opened.close());
    expect(await running).toBe('DDB-CLOSED');
  });

  it('closes the connection when a sent call times out, and rejects the queued calls', async () => {
    const opened = await testSession(() => undefined);
    const codes = await Promise.all([
      outcome(opened.call('slow', [], { timeoutMs: 150 })),
      outcome(opened.call('queued', [], { timeoutMs: 60_000 })),
    ]);
    expect(codes).toEqual(['DDB-TIMEOUT', 'DDB-CLOSED']);
    expect(opened.open).toBe(false);
  });

  it('a call that times out in the queue does not affect the running one', async () => {
    let finish: (value: DdbInt) => void = () => {};
    const names: string[] = [];
    const opened = await testSession(({ text }) => {
      names.push(text);
      return text === 'slow'
        ? new Promise<never>((resolve) => {
            finish = resolve as never;
          })
        : new DdbInt(2);
    });
    const slow = opened.call('slow', [], { timeoutMs: 60_000 });
    expect(await outcome(opened.call('late', [], { timeoutMs: 50 }))).toBe('DDB-TIMEOUT');
    expect(await outcome(opened.call('late too', [], { timeoutMs: 50 }))).toBe('DDB-TIMEOUT');
    const after = opened.call('after', [], { timeoutMs: 60_000 });
    finish(new DdbInt(1));
    expect(await slow).toMatchObject({ value: 1 });
    expect(await after).toMatchObject({ value: 2 });
    expect(names).toEqual(['slow', 'after']);
  });

  it('can be cancelled with an abort signal', async () => {
    const opened = await testSession(() => undefined);
    const stop = new AbortController();
    const running = outcome(opened.run('x', { timeoutMs: 60_000, signal: stop.signal }));
    setImmediate(() => stop.abort());
    expect(await running).toBe('DDB-CANCELLED');
  });

  it.each([
    ['a truncated vector', [4, 1, 255, 255, 0, 0, 1, 0, 0, 0, 1]],
    ['a vector cut at a whole item', [4, 1, 2, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0]],
    ['four thousand million texts without bytes', [18, 1, 255, 255, 255, 255, 1, 0, 0, 0, 97]],
    ['texts without an end', [18, 1, 3, 0, 0, 0, 1, 0, 0, 0, 97, 98, 99, 100]],
    ['four thousand million nested items', [25, 1, 255, 255, 255, 255, 1, 0, 0, 0, 4, 0]],
    ['an unknown type', [99, 0, 1, 2, 3, 4]],
  ])('rejects %s at once and stays usable', async (_kind, bytes) => {
    const opened = await testSession(({ number }) =>
      number === 2 ? ok(Uint8Array.from(bytes)) : new DdbString('fine'),
    );
    expect(await outcome(opened.call('x', [], { timeoutMs: 60_000 }))).toBe('DDB-ERROR');
    expect(await opened.call('x')).toMatchObject({ value: 'fine' });
  });

  it('never mistakes an extra response for the response to a later call', async () => {
    const opened = await testSession(({ number }, socket) => {
      if (number === 2) socket.send(ok(new DdbString('first').pack()));
      return new DdbString(number === 2 ? 'extra' : 'second');
    });
    expect(await opened.call('a')).toMatchObject({ value: 'first' });
    await expect.poll(() => opened.open).toBe(false);
    expect(await outcome(opened.call('b'))).toBe('DDB-CLOSED');
  });

  it('reports a response that exceeds the size limit', async () => {
    const opened = await testSession(() => Buffer.alloc(65 * 2 ** 20));
    expect(await outcome(opened.call('big'))).toBe('DDB-TOO-LARGE');
  });
});

describe('errors', () => {
  const refusal = async (text: string, name = 'f', args: string[] = []) => {
    const opened = await testSession(() => ({ error: text }));
    return opened.call(name, args).catch((e) => e);
  };

  it.each([
    ['login("a", "b") => The user name or password is incorrect.', 'DDB-AUTH'],
    ['<NotAuthenticated>Only administrators can execute this function.', 'DDB-AUTH'],
    ['Only administrators execute function startDataNode', 'DDB-NO-PRIVILEGE'],
    ['f() => <NoPrivilege>Not granted', 'DDB-NO-PRIVILEGE'],
    ["Can't recognize function name nope", 'DDB-UNKNOWN-FUNCTION'],
    ['Cannot recognize function nope. RefId: S00015', 'DDB-UNKNOWN-FUNCTION'],
    ['<DataNodeNotReady>wait', 'DDB-NOT-READY'],
    ['<NotLeader>', 'DDB-NOT-LEADER'],
    ['Syntax Error: [line #1] Cannot recognize the token foo', 'DDB-ERROR'],
  ])('%s maps to %s', async (text, code) => {
    expect((await refusal(text)).code).toBe(code);
  });

  it('include the leader named by a follower, and no leader during an election', async () => {
    expect((await refusal('startDataNode("a") => <NotLeader>10.0.0.81:8810:controller2')).leader).toEqual({
      host: '10.0.0.81',
      port: 8810,
      alias: 'controller2',
    });
    expect((await refusal('<NotLeader>')).leader).toBeUndefined();
  });

  it('never expose a password in any property, message or stack trace', async () => {
    const opened = await testSession(({ text, args }) => ({
      error: `${text}("${args.join('", "')}") => script: 'login("root", "Other#9")' The user name or password is incorrect.`,
    }));
    const secret = 'S3cret"pa)ss';
    expect((await opened.login('admin', 'Tiger-77').catch((e) => e)).detail.seen).not.toContain('Tiger-77');
    const echoed = await opened.call('f', ['Tiger-77']).catch((e) => e);
    expect(echoed.detail.seen).toContain('f("***")');
    const error = await opened.login('admin', secret).catch((e) => e);
    expect(isDdbError(error, 'DDB-AUTH')).toBe(true);
    const everything =
      JSON.stringify(error) +
      String(error.stack) +
      String(error) +
      JSON.stringify(error.detail) +
      String(error.cause);
    expect(everything).not.toContain('S3cret');
    expect(everything).not.toContain('pa)ss');
    expect(everything).not.toContain('Other#9');
    expect(opened.user).toBe('guest');
    expect(opened.open).toBe(true);
  });
});

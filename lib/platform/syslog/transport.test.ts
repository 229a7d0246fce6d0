import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { failureOf, type Receiver, sendFrames } from './transport';

let server: Server;
afterEach(() => server.close());

async function listen(serve: (socket: Socket) => void): Promise<Receiver> {
  server = createServer((socket) => serve(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

test('a failure tells another service and a server without TLS from a slow syslog server', async () => {
  const web = await listen((socket) => socket.resume().end('HTTP/1.1 400 Bad Request\r\n\r\n'));
  expect(await sendFrames(web, ['a']).catch(failureOf)).toContain('HTTP/1.1 400');
  server.close();
  const plain = await listen((socket) => socket.resume());
  expect(await sendFrames({ ...plain, tls: {} }, ['a'], 500).catch(failureOf)).toContain('no TLS handshake');
});

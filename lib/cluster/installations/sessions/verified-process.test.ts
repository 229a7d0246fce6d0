import { expect, onTestFinished, test } from 'vitest';
import type { WebSocket } from 'ws';
import { encode } from '@/e2e/simulator/codec';
import { string } from '@/e2e/simulator/script/values';
import { ok } from '@/lib/testing/dolphindb/fake-peer';
import { testPeer } from '@/lib/testing/dolphindb/peers';
import { forgetVerified, verifyOnce } from './verified-process';

test('a process is verified over SSH only once, and a new process on the same port is verified again', async () => {
  const sockets: WebSocket[] = [];
  const { host, port } = await testPeer(
    () => ok(encode(string('c1'))),
    (socket) => sockets.push(socket),
  );
  onTestFinished(forgetVerified);
  const node = { alias: 'c1', role: 'controller' as const, address: host, port, hostId: 'h', dir: '/opt/a' };
  const verify = (bySsh: boolean | undefined) => verifyOnce(node, async () => bySsh);
  expect([await verify(undefined), await verify(true), await verify(undefined)]).toEqual([
    undefined,
    true,
    true,
  ]);
  for (const socket of sockets) socket.terminate();
  expect([await verify(false), await verify(undefined)]).toEqual([false, undefined]);
});

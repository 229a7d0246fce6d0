import { expect, test } from 'vitest';
import { testPeer } from '@/lib/testing/dolphindb/peers';
import { stillRunning } from './former-nodes';

test('a server that does not say who it is blocks the recovery until its port is closed', async () => {
  const peer = await testPeer(() => ({ error: 'Out of memory' }));
  const node = {
    alias: 'controller1',
    role: 'controller',
    address: peer.host,
    port: peer.port,
    hostId: 'h1',
    dir: '/opt/ddb',
  } as const;
  expect(await stillRunning([node])).toMatchObject([
    { rule: 'RECOVERY-STILL-RUNNING', seen: expect.stringContaining('Out of memory') },
  ]);
  await peer.close();
  expect(await stillRunning([node])).toEqual([]);
});

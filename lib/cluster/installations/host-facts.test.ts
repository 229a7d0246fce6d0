import { expect, test } from 'vitest';
import { encode } from '@/e2e/simulator/codec';
import { string } from '@/e2e/simulator/script/values';
import { fakePeer, ok } from '@/lib/testing/dolphindb/fake-peer';
import { portTaken } from './host-facts';

test('a port conflict with another DolphinDB node advises stopping that node, not just its process', async () => {
  const peer = await fakePeer(() => ok(encode(string('other'))));
  const node = { alias: 'controller1', role: 'controller', hostId: 'h1', dir: '/opt/ours' } as const;
  const owner = { port: peer.port, uid: '0', inode: '1', pid: 7, command: './../dolphindb' };
  const at = (port: number) => portTaken({ ...node, address: peer.host, port }, owner);
  const taken = await at(peer.port);
  peer.close();
  expect(taken).toMatchObject({
    code: 'DEPLOY-PORT-TAKEN',
    detail: { seen: expect.stringContaining('process 7') },
  });
  expect(taken.text.en).toContain('Another DolphinDB node answers at');
  expect(taken.detail.remedy?.en).toContain('Before you start this cluster, stop the conflicting node');
  expect((await at(1)).detail.remedy?.en).toContain('Stop the process that uses the port');
});

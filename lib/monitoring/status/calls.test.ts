import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { heldSessionIds } from '@/lib/cluster/installations/sessions/held';
import { DdbString } from '@/lib/protocols/dolphindb/client';
import { openAnyone } from '@/lib/protocols/dolphindb/leader';
import { fakePeer } from '@/lib/testing/dolphindb/fake-peer';
import { CallWatch } from './calls';
import { decide } from './decide';

async function watchedNode() {
  const node = { halted: false, connections: 0 };
  const { host, port, close } = await fakePeer(
    () => (node.halted ? undefined : new DdbString('d1')),
    () => void node.connections++,
  );
  const watch = new CallWatch(openAnyone);
  onTestFinished(() => {
    watch.close();
    close();
  });
  const poll = async (watched = true) => {
    await watch.round(
      [{ alias: 'd1', host, port }],
      () => false,
      () => {},
      watched,
    );
    return watch.seen.get('d1')?.result;
  };
  await expect.poll(poll).toBe('answers');
  return { node, poll, watch, held: () => heldSessionIds(`${host}:${port}`) };
}

test('a frozen node is detected at the next poll, without the leader and without new connections', async () => {
  const { node, poll } = await watchedNode();
  for (let round = 0; round < 5; round++) await poll();
  node.halted = true;
  expect(await poll()).toBe('silent');
  expect(node.connections).toBe(1);
  node.halted = false;
  await expect.poll(poll).toBe('answers');
});

test.each(['nobody watches', 'the watch ends'])('the session is closed when %s', async (end) => {
  const { poll, watch, held } = await watchedNode();
  expect(held()).toHaveLength(1);
  if (end === 'the watch ends') watch.close();
  await poll(end !== 'nobody watches');
  expect(held()).toEqual([]);
});

test.each([
  ['a web server', 'HTTP/1.0 200 OK\r\n\r\n'],
  ['another protocol', 'SSH-2.0-OpenSSH_9.2\r\n'],
  ['a proxy that hangs up', ''],
])('%s on a dead node’s port does not pass for the node', async (_name, reply) => {
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .resume()
      .end(reply),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const watch = new CallWatch(openAnyone);
  const nodes = [{ alias: 'd1', host: '127.0.0.1', port: server.address().port }];
  const port = { result: 'accepts', since: 0 };
  for (let round = 0; round < 2; round++) {
    // In a fleet, rounds can be far apart.
    watch.expire(new Map([['d1', port]]), Date.now() + 60_000);
    await watch.round(
      nodes,
      () => true,
      () => {},
      false,
    );
  }
  const health = (more) => decide({ port, call: watch.seen.get('d1'), before: 'running', ...more }).health;
  const offline = { row: { state: 0, from: 'leader' } };
  expect(health(offline)).toBe('unresponsive');
  expect(health({ ...offline, before: 'stopped' })).toBe('unresponsive');
  expect(health({ process: { state: 'none' } })).toBe('stopped');
  expect(health({ before: 'stopped' })).toBe('stopped');
  // Then the fault is between Deck and the node.
  expect(health({ row: { state: 1, from: 'leader' } })).toBe('running');
  expect(health({ process: { state: 'running' } })).toBe('running');
});

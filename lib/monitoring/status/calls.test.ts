import { expect, onTestFinished, test } from 'vitest';
import { heldSessionIds } from '@/lib/cluster/installations/sessions/held';
import { DdbString } from '@/lib/protocols/dolphindb/client';
import { openAnyone } from '@/lib/protocols/dolphindb/leader';
import { fakePeer } from '@/lib/testing/dolphindb/fake-peer';
import { CallWatch } from './calls';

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

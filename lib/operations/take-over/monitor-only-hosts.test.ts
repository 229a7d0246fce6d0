import { expect, test } from 'vitest';
import { encode } from '@/e2e/simulator/codec';
import { string } from '@/e2e/simulator/script/values';
import { fakePeer, ok } from '@/lib/testing/dolphindb/fake-peer';
import type { FoundCluster } from './clusters';
import { askWatched } from './monitor-only-hosts';
import { storedFrom } from './to-installations';

test('nodes on a host without a login are queried for their directory, and an unidentified node is reported', async () => {
  const replies = { getNodeAlias: 'agent9', getHomeDir: '/srv/ddb/server/clusterDemo/data' };
  const peer = await fakePeer(({ text }) => ok(encode(string(replies[text as keyof typeof replies] ?? ''))));
  const at = { host: peer.host, port: peer.port };
  const agent = { alias: 'agent9', role: 'agent', ...at };
  const host = { id: 'h9', name: 'P9', address: peer.host };
  const ask = (nodes: object[]) => askWatched({ spec: { nodes } } as unknown as FoundCluster, [host]);
  const { watched, mute } = await ask([agent, { alias: 'node9', role: 'datanode', ...at }]);
  expect(mute).toEqual([]);
  expect(storedFrom({ installations: [], watched })).toEqual([
    { hostId: 'h9', number: 1, dir: '/srv/ddb', agent: 'agent9', controller: undefined, watchedOnly: true },
  ]);
  const other = await ask([agent, { alias: 'controller9', role: 'controller', ...at }]);
  expect(other.mute).toMatchObject([{ rule: 'TAKE-MUTE', alias: 'controller9' }]);
  peer.close();
});

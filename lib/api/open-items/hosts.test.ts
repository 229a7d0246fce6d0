import { expect, test, vi } from 'vitest';
import { soundState } from '@/lib/state/layout';
import { knownCluster, nodeOf } from '@/lib/testing/operations/known';
import { hostSources, remains } from './hosts';

vi.mock('@/lib/operations/destroy/remains', () => ({
  remainsOf: async () => ({ state: 'aside', aside: ['h1:/data'], mayRevert: false }),
}));
vi.mock('@/lib/cluster/storage/open-moves', () => ({
  openMoves: async () =>
    [true, false].map((mayHaveSwitched, at) => ({
      mayHaveSwitched,
      move: {
        id: `m${at}`,
        node: nodeOf('n1', 'datanode'),
        parameter: 'volumes',
        pieces: [{ from: '/a', to: '/b' }],
      },
    })),
}));

test('each command that deletes a copy names one move, also of the same node', async () => {
  const items = await hostSources[1]({
    id: 'c',
    name: 'lab',
    state: soundState(knownCluster().cluster.spec),
  });
  expect(items.map(({ commands }) => commands.map(({ command }) => command))).toEqual(
    ['m0', 'm1'].map((id) => [
      `deck run move-directory-finalize --cluster lab --set alias=n1 --set move=${id} --yes --wait`,
    ]),
  );
});

test('the command that deletes the files of a destroyed cluster leaves its confirmations to the review', async () => {
  const [item] = await remains({ id: 'c', name: 'old', state: soundState(knownCluster().cluster.spec) });
  expect(item?.commands.map(({ command }) => command)).toEqual([
    'deck run destroy-finalize --cluster old --yes --wait',
  ]);
});

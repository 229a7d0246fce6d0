import { expect, test, vi } from 'vitest';
import { soundState } from '@/lib/state/layout';
import { knownCluster } from '@/lib/testing/operations/known';
import { published, runWay } from './item';

vi.mock('@/lib/state/allowed', () => ({ refusalsOf: () => [] }));
vi.mock('@/lib/change-control/obstacles', () => ({
  obstaclesTo: async ({ operation }) => [
    { kind: operation === 'restart' ? 'freeze' : 'approval', message: { en: 'Frozen.', zh: '已冻结。' } },
  ],
}));

const cluster = { id: 'c', name: 'lab', state: soundState(knownCluster().cluster.spec) };
const text = { en: 'Open.', zh: '未完成。' };

test.each([
  ['upgrade-end', {}],
  ['setup', { undoes: 'r1' }],
  ['restore', { id: 'b1', what: ['metadata'] }],
  ['upgrade-rollback', {}],
])('the command for %s with %o accepts no hazard and types no name', (operation, input) => {
  const [way] = runWay(text, cluster, { operation, input });
  expect(way?.command).toMatch(
    new RegExp(`^deck run ${operation} --cluster lab (--set \\S+ )*--yes --wait$`),
  );
});

test('a freeze takes the place of the commands that it forbids', async () => {
  const commands = ['restart', 'start'].flatMap((operation) =>
    runWay(text, cluster, { operation, input: {} }),
  );
  expect(await published(cluster, { kind: 'restart', message: text, commands })).toEqual({
    cluster: 'lab',
    kind: 'restart',
    message: { en: 'Open. Frozen.', zh: '未完成。已冻结。' },
    commands: [{ label: text, command: 'deck run start --cluster lab --yes --wait' }],
  });
});

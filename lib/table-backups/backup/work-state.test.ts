import { expect, test, vi } from 'vitest';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { readWorkState } from './work-state';

const readWhole = vi.hoisted(() => vi.fn());
vi.mock('@/lib/table-backups/restore-points/files', () => ({ readWhole }));

const reason = unclearReply('getTabletsMeta', 'no rows');
const stateWith = (untold: object) => ({
  pointId: 'p1',
  copied: { untold: { c1: 4 } },
  final: { tables: [{ name: 't', untold }], counted: [{ untold, rows: { untold: 5 } }] },
});

test.each([
  ['this release', reason],
  ['an earlier release', { call: 'getTabletsMeta', reply: 'no rows' }],
])('a file of %s keeps why Deck could not tell', async (_, stored) => {
  readWhole.mockResolvedValue(Buffer.from(JSON.stringify(stateWith(stored))));
  const ctx = { connect: async () => ({}), step: {} };
  const args = { node: {}, root: '/backups', database: 'dfs://d' };
  expect(await readWorkState(ctx as never, args as never)).toEqual(stateWith(reason));
});

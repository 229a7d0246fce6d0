import { expect, test, vi } from 'vitest';
import type { DataState } from '@/lib/operations/metadata-backup/data-state';
import { localContext } from '@/lib/testing/local-host';
import { checkWritten } from './check-written';

const stored = (versions: number): DataState => ({
  databases: [{ database: 'dfs://a', chunks: 1, versions }],
});
const now = vi.hoisted(() => ({ state: undefined as unknown }));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({ onLeader: async () => now.state }));
vi.mock('../record', () => ({ dataStateBefore: async () => stored(1) }));

const args = { clusterId: 'c1', controllers: [], upgradeId: 'u1' };

test('the check before a rollback fails if clients have written in the meantime, and names the databases', async () => {
  now.state = stored(1);
  await checkWritten.apply(localContext(), args);
  now.state = stored(3);
  await expect(checkWritten.apply(localContext(), args)).rejects.toMatchObject({
    code: 'ROLLBACK-NEW-DATA',
    detail: { seen: 'dfs://a: 2 chunk writes' },
  });
});

import { expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { withoutExited } from './exited-nodes';

vi.mock('@/lib/cluster/revisions/read-files', () => ({
  async onHost(hostId: string) {
    if (hostId === 'noSsh') throw new AppError('SSH-TIMEOUT', { en: 'No reply.', zh: '无响应。' });
    return [{ ownHome: true, localSite: 'h:1:slow', ports: [] }];
  },
}));
vi.mock('@/lib/cluster/installations/process/node-watch', () => ({
  answers: async ({ alias }: { alias: string }) => alias === 'unidentified',
}));

test('only a node that its host confirms to be gone is taken off the leader’s list', async () => {
  const aliases = ['exited', 'slow', 'unidentified', 'noSsh'];
  const { nodes } = await withoutExited(
    { nodes: aliases.map((alias) => ({ alias, online: true })) },
    aliases.map((alias) => ({ hostId: alias, nodes: [{ alias, role: 'datanode', port: 1 }] })),
  );
  expect(nodes.filter(({ online }) => !online)).toEqual([{ alias: 'exited', online: false }]);
});

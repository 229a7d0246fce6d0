import { expect, test, vi } from 'vitest';
import { soundState } from '@/lib/state/layout';
import { answersFor } from './answers';

vi.mock('@/lib/table-backups/resources', () => ({
  resourcesOf: async () => ({
    spareHosts: [{ id: 'spare', address: '10.0.0.99' }],
    restorePoint: { id: 'point', takenAt: 0 },
  }),
}));
vi.mock('@/lib/change-control/obstacles', () => ({ obstaclesTo: async () => [] }));

test('only a user with access to all clusters learns of a spare host from the advice', async () => {
  const nodes = [{ alias: 'local8848', role: 'single', host: '10.0.0.80', port: 8848 }];
  const state = { ...soundState({ nodes, hosts: [], controllerSettings: {} }), clusterId: 'own' };
  Object.assign(state.hosts[0], { access: 'unreachable', seenByPeers: 'no', declaredLost: true });
  Object.assign(state.nodes[0], { condition: 'unknown', inContact: 'no' });
  const shown = async (access?) => JSON.stringify(await answersFor(state, access));
  expect(await shown({ deck: 'viewer', clusters: {} })).toContain('10.0.0.99');
  expect(await shown({ clusters: { own: 'administrator' } })).not.toContain('10.0.0.99');
  expect(await shown()).not.toContain('10.0.0.99');
});

import { expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { ActionContext } from '@/lib/runs/action';
import { nodeOf } from '@/lib/testing/operations/known';
import { verifyBase } from './verify-base';

const base = 'workerNum=4\n';
const wanted = 'workerNum=6\n';

vi.mock('@/lib/cluster/revisions/known-texts', () => ({
  whoWrote: async () => undefined,
  textByHash: async (_id: string, _key: string, hash: string) =>
    hash === sha256(wanted) ? wanted : undefined,
}));

const file = {
  key: 'agent.cfg:agent1',
  hostId: 'h',
  host: '10.0.0.80',
  path: '/d/config/agent.cfg',
  baseHash: sha256(base),
  textHash: sha256(wanted),
};
const args = {
  clusterId: 'c1',
  controllers: [nodeOf('controller1', 'controller')],
  group: [],
  files: [file],
};
const verify = (now: string) => {
  const connect = async () => ({ readFile: async () => Buffer.from(now) });
  const ctx = { signal: new AbortController().signal, log: () => {}, connect } as unknown as ActionContext;
  return verifyBase.apply(ctx, args);
};

test('accepts a file that is unchanged since the review or already has the new content', async () => {
  await verify(base);
  await verify(wanted);
});

test('rejects a file that changed after the review, and reports its current and intended values', async () => {
  await expect(verify('workerNum=9\nmaxConnections=64\n')).rejects.toMatchObject({
    code: 'CONFIG-CHANGED',
    detail: { seen: 'workerNum: now 9, wanted 6\nmaxConnections: now 64, wanted (none)' },
  });
});

import { beforeEach, expect, test, vi } from 'vitest';
import { runCheck } from '@/lib/cluster/installations/remote';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { AppError } from '@/lib/core/errors/errors';
import { awaitScripts } from './await-scripts';

vi.mock('./in-service', () => ({ isServing: async () => true }));
vi.mock('@/lib/cluster/installations/remote', () => ({ runCheck: vi.fn() }));
vi.mock('@/lib/cluster/installations/sessions/login-session', () => ({ onNode: vi.fn() }));
vi.mock('@/lib/cluster/installations/sessions/open-node', () => ({
  openNode: async () => ({ close: vi.fn() }),
}));
vi.mock('@/lib/cluster/records/sources', () => ({ sources: () => ({ consoleAccount: vi.fn() }) }));
vi.mock('@/lib/protocols/dolphindb/scheduled-jobs');
vi.mock('@/lib/cluster/installations/process/processes', () => ({
  processOf: async () => ({ ageMs: 30_000, startedAt: '1' }),
}));
vi.mock('@/lib/cluster/installations/wait', () => ({
  deadlineOf: () => 0,
  poll: async (_ctx: unknown, _until: number, ask: () => Promise<unknown>) => (await ask()) ?? ask(),
}));

const node = { alias: 'a', role: 'datanode', address: 'h', port: 1, hostId: 'h', dir: '/d' } as const;
const afterTwoPolls = () => awaitScripts({ log: vi.fn() } as never, node);

beforeEach(() => {
  vi.mocked(runCheck).mockResolvedValue('INFO');
  vi.mocked(onNode).mockResolvedValue([]);
});

test('a node that lists its scheduled jobs has started, whatever its log says', async () => {
  expect(await afterTwoPolls()).toBe('unknown');
});

test('the wait goes on while the scheduler does not answer', async () => {
  vi.mocked(onNode).mockRejectedValue(new AppError('DDB-ERROR', { en: 'Not yet.', zh: '未就绪。' }));
  expect(await afterTwoPolls()).toBeUndefined();
});

test('the wait goes on for a post-start script that has just begun', async () => {
  vi.mocked(runCheck)
    .mockResolvedValueOnce('INFO')
    .mockResolvedValue('INFO\nExecuting the post start script: /p.dos');
  expect(await afterTwoPolls()).toBeUndefined();
});

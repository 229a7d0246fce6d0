import { expect, test, vi } from 'vitest';
import { sampleFailedJobs } from './failed-jobs';

const { warn, onLeader, activityOf } = vi.hoisted(() => ({
  warn: vi.fn(),
  onLeader: vi.fn(),
  activityOf: vi.fn(),
}));
vi.mock('@/lib/core/logger', () => ({ logger: () => ({ warn }) }));
vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({ onLeader }));
vi.mock('@/lib/workspace/jobs/activity', () => ({ activityOf }));
vi.mock('./rules', () => ({ currentRules: async () => [{ kind: 'job-failed', enabled: true }] }));

test('failing to read jobs logs one warning per outage', async () => {
  const warningsAfter = async (missed: object[]) => {
    activityOf.mockResolvedValue({ jobs: [], missed });
    await sampleFailedJobs(['c']);
    await sampleFailedJobs(['c']);
    return warn.mock.calls.length;
  };
  onLeader.mockRejectedValue(new Error('no leader'));
  expect(await warningsAfter([])).toBe(1);
  onLeader.mockResolvedValue(undefined);
  expect(await warningsAfter([])).toBe(1);
  expect(await warningsAfter([{ node: 'd1' }])).toBe(2);
});

import { expect, test, vi } from 'vitest';
import { sampleFailedJobs } from './failed-jobs';

const { warn, sweepNodes } = vi.hoisted(() => ({ warn: vi.fn(), sweepNodes: vi.fn() }));
vi.mock('@/lib/core/logger', () => ({ logger: () => ({ warn }) }));
vi.mock('@/lib/monitoring/streams/collect', () => ({ sweepNodes }));

test('failing to read jobs logs one warning per outage', async () => {
  const warningsAfter = async (sweep: () => Promise<object[]>) => {
    sweepNodes.mockImplementation(sweep);
    await sampleFailedJobs(['c']);
    await sampleFailedJobs(['c']);
    return warn.mock.calls.length;
  };
  expect(await warningsAfter(() => Promise.reject(new Error('no leader')))).toBe(1);
  expect(await warningsAfter(async () => [])).toBe(1);
  expect(await warningsAfter(async () => [{ node: 'd1' }])).toBe(2);
});

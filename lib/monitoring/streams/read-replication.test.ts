import { expect, test, vi } from 'vitest';
import type { SlaveStatus } from '@/lib/protocols/dolphindb/replication';
import { now, reports, scene, status } from '@/lib/testing/alerts/observations';
import { readReplication } from './read-replication';
import { newCluster } from './state';

const { slaveStatus } = vi.hoisted(() => ({ slaveStatus: vi.fn() }));
vi.mock('@/lib/protocols/dolphindb/replication', () => ({ slaveStatus }));

const queue = (word: string) => [{ status: word }];

test.each<[Partial<SlaveStatus>, string[], string[]]>([
  [{ queues: queue('FINISHED') }, [' good'], [' good']],
  [{ queues: queue('EXECUTING'), lagMs: 900_000 }, [' good'], [' bad']],
  [{ queues: queue('STOPPED') }, [' bad'], [' good']],
  [{ queues: undefined, failedCount: 1 }, [' bad'], [' good']],
  [{ enabled: false }, [' bad'], []],
])('a slave that reports %j', async (reported, stopped, behind) => {
  slaveStatus.mockResolvedValue({
    enabled: true,
    lagMs: 0,
    pendingTasks: 0,
    failedCount: 0,
    failedTasks: [],
    ...reported,
  });
  const value = await readReplication({} as never, { role: 'slave', master: 'm:8800' }, String, {});
  const streams = { ...newCluster('c', []), replication: { value, at: now, expiresAt: now } };
  const seen = scene(status([]), {}, { streams });
  expect(reports('replication-stopped', seen)).toEqual(stopped);
  expect(reports('replication-behind', seen)).toEqual(behind);
  expect(reports('replication-stopped', { ...seen, now: now + 1 })).toEqual([]);
});

// @needs hosts=0
import { expect, test } from 'vitest';
import { singleton } from '@/lib/core/singleton';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { keptMemory, saveMemory } from './memory';

withDatabase();

test.each([
  ['recent failures outlive the process', 0],
  ['those of an hour ago do not', 3_600_000],
])('%s', async (_, ageMs) => {
  const clusterId = await newCluster();
  const at = Date.now() - ageMs;
  const memory = {
    at,
    nodes: [{ alias: 'd1', since: at, failedAt: at, failures: 3, longestMs: 0, quietMs: 0 }],
  };
  (await keptMemory(clusterId)).memory = memory;
  await saveMemory(clusterId);
  singleton('state-memory', () => new Map()).clear();
  expect((await keptMemory(clusterId)).memory).toEqual(ageMs ? undefined : memory);
});

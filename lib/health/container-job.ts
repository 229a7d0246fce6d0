// Status depends on the containers, so they do not wait for their cluster's turn among the other checks.
import 'server-only';
import pMap from 'p-map';
import { isContainerized } from '@/lib/cluster/records/layout';
import { rowsOf } from '@/lib/cluster/records/resolve-cluster';
import { noteFault } from '@/lib/core/scheduler/faults';
import { type Job, startJob } from '@/lib/core/scheduler/scheduler';
import { checkContainers, containerReport } from '@/lib/operations/container-repair/report';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { memoryOf } from './memory';

const EVERY_MS = 5 * 60_000;

async function checkIfDue({ id }: { id: string }): Promise<void> {
  const memory = memoryOf(id);
  const { at = 0 } = containerReport(id);
  if (!memory.outdated.delete('containers') && Math.abs(Date.now() - at) < EVERY_MS) return;
  await checkContainers(id).catch(noteFault);
}

const clusters = sharedValue('containerized-clusters', async (): Promise<{ id: string }[]> => {
  const all = await db().cluster.findMany({
    where: { deployedAt: { not: null } },
    select: { id: true, installations: true },
  });
  return all.filter((cluster) => rowsOf(cluster).some(isContainerized)).map(({ id }) => ({ id }));
});

export function startContainerJob(): Job {
  return startJob({
    name: 'containers',
    title: { en: 'Inspect containers', zh: '检查容器' },
    firstMs: 2000,
    everyMs: 60_000,
    run: async () => pMap(await clusters(), checkIfDue, { concurrency: 4 }),
    isUsed: async () => (await clusters()).length > 0,
  });
}

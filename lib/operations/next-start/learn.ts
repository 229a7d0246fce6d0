// Learns where the data of running nodes is, and passes it on to their units.
import 'server-only';
import pMap from 'p-map';
import { nodesIn } from '@/lib/cluster/records/layout';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isAppError } from '@/lib/core/errors';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { syncBootGuards } from '@/lib/operations/services/boot-guard';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { observe } from './next-start';
import { withSources } from './outside-run';
import { NODES_AT_ONCE } from './review';

const TICK_MS = 30_000;
const EVERY_MS = 10 * 60_000;
/** A round begins no further cluster after this long, so a large fleet takes longer instead of more of Deck's time. */
const ROUND_MS = 3000;

/** A host that does not respond keeps what Deck knows of it. */
export function skipHost(error: unknown): undefined {
  if (!isAppError(error)) throw error;
}

export async function updateUnits(clusterId: string): Promise<void> {
  const sent = singleton('next-start-guarded', () => new Map<string, string>());
  const records = await dataRecords(clusterId);
  const paths = records.flatMap(({ hostId, directories }) =>
    directories.map(({ path, essential }) => `${hostId} ${path} ${essential}`),
  );
  const all = paths.sort().join('\n');
  if (sent.get(clusterId) !== all) await syncBootGuards(clusterId);
  sent.set(clusterId, all);
}

export async function learnCluster(clusterId: string): Promise<void> {
  const cluster = await resolveCluster(clusterId);
  const nodes = cluster.installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  await withSources(cluster, (sources) =>
    pMap(nodes, (node) => observe(sources, node).catch(skipHost), { concurrency: NODES_AT_ONCE }),
  );
  await syncBootGuards(clusterId);
}

export function startDataLocationJob(): void {
  const learnedAt = new Map<string, number>();
  const last = ({ id }: { id: string }): number => learnedAt.get(id) ?? -EVERY_MS;
  startJob({
    name: 'data-locations',
    title: { en: 'Record where nodes keep their data', zh: '记录各节点的数据位置' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    async run() {
      const began = performance.now();
      const idle = await db().cluster.findMany({
        where: {
          deployedAt: { not: null },
          runs: { none: { status: { in: activeStatuses }, lane: 'exclusive' } },
        },
        select: { id: true },
      });
      for (const { id } of idle
        .filter((each) => began - last(each) >= EVERY_MS)
        .sort((a, b) => last(a) - last(b))) {
        if (performance.now() - began > ROUND_MS) return;
        learnedAt.set(id, performance.now());
        await learnCluster(id).catch(noteFault);
      }
    },
  });
}

// A declaration lapses when its host returns, so that the next outage is not taken for a permanent loss.
import 'server-only';
import { clustersWithLostHosts, declaredLostOf, forgetLost } from '@/lib/cluster/records/lost-hosts';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { about, scheduleActor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { isKnownUp } from '@/lib/state/condition';
import type { ClusterState, HostState } from '@/lib/state/types';
import { signsOfLife } from './signs-of-life';

const TICK_MS = 10_000;

const seemsBack = (host: HostState): boolean =>
  !host.emptied && (host.access === 'reachable' || host.access === 'no-ssh' || isKnownUp(host));

/** The state may be older than a declaration, so Deck checks each host that seems to be back. */
export async function lapseDeclarations({ clusterId, name, hosts }: ClusterState): Promise<void> {
  const declared = await declaredLostOf(clusterId);
  for (const host of hosts.filter((each) => declared.includes(each.id) && seemsBack(each))) {
    if (!(await signsOfLife(await resolveCluster(clusterId), [host])).some(forbids)) continue;
    await db().$transaction(async (tx) => {
      await forgetLost(tx, clusterId, (id) => id === host.id);
      await writeAudit(tx, scheduleActor, {
        action: 'cluster.lost-host-returned',
        ...about('cluster', clusterId, name),
        details: { host: host.address },
      });
    });
  }
}

export function startLostHostsJob(): void {
  startJob({
    name: 'lost-hosts',
    title: { en: 'Notice lost hosts that return', zh: '检测已声明丢失的主机是否恢复' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    async run() {
      for (const id of await clustersWithLostHosts())
        await observedState(id).then(lapseDeclarations).catch(noteFault);
    },
  });
}

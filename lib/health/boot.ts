import 'server-only';
import { onShutdown } from '@/lib/core/async/shutdown';
import { type Job, startJob } from '@/lib/core/scheduler/scheduler';
import { onAccessChange } from '@/lib/inventory/hosts/access-changes';
import { noteOutages } from '@/lib/monitoring/last-known/outage-history';
import { probeResults } from '@/lib/monitoring/probes/results';
import { liveState } from '@/lib/monitoring/status/live-state';
import { onStatusChange } from '@/lib/monitoring/status/status';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { containerReport } from '@/lib/operations/container-repair/report';
import { db } from '@/lib/platform/db/client';
import { onRunEvent } from '@/lib/runs/events';
import { activeStatuses } from '@/lib/runs/transitions';
import { conditionOf } from '@/lib/state/condition';
import { checkDue, mayCheck } from './check-now';
import { startContainerJob } from './container-job';
import { memoryOf } from './memory';
import { startFollowing } from './probes/hosts/job';
import { probeAgain, probeSoon, startProbes } from './probes/rounds';
import type { CheckName } from './problem';
import { recheckAccess } from './recheck-access';

const TICK_MS = 15_000;
/** Every cluster has a turn within this many rounds. */
const ROUNDS = 100;

/** The kinds of run that can change each result. The other checks follow runs by themselves. */
const CHANGED_BY: [CheckName, RegExp][] = [
  ['containers', /./],
  ['inspection', /upgrade|licence|plugin|configure|setup|restore$|restart|recover|rebuild|rescan|partitions/],
];

async function afterRun(runId: string, containers: Job, changed: (clusterId: string) => void): Promise<void> {
  const run = await db().run.findFirst({
    where: { id: runId },
    select: { clusterId: true, kind: true, lane: true, status: true },
  });
  if (!run || activeStatuses.some((status) => status === run.status)) return;
  const memory = memoryOf(run.clusterId);
  if (run.lane === 'exclusive' || run.lane === 'urgent') {
    probeSoon(run.clusterId);
    changed(run.clusterId);
    memory.outdated.add('services');
  } else if (probeResults(run.clusterId).readiness?.backups?.length) probeAgain(run.clusterId);
  for (const [name, kinds] of CHANGED_BY) if (kinds.test(run.kind)) memory.outdated.add(name);
  memory.triedAt = 0;
  if (containerReport(run.clusterId).at || /deploy|take-over/.test(run.kind)) containers.runSoon();
}

const isRunning = (status: ClusterStatus): boolean =>
  status.leader !== null && conditionOf(liveState(status)) === 'running';

/** Keeps the results on the Health pages current, a few clusters at a time. */
export function startHealthChecks(clusterIds: () => string[]): void {
  startProbes(clusterIds);
  onAccessChange(recheckAccess);
  const changed = startFollowing();
  const containers = startContainerJob();
  const job = startJob({
    name: 'health-checks',
    title: { en: 'Check the health of clusters', zh: '检查集群健康状况' },
    firstMs: 4 * TICK_MS,
    everyMs: TICK_MS,
    hangsAfterMs: 2 * 3_600_000,
    run: async (round) => {
      const all = clusterIds().sort((a, b) => memoryOf(a).triedAt - memoryOf(b).triedAt);
      const due = all.filter(mayCheck).slice(0, Math.ceil(all.length / ROUNDS));
      await Promise.all(due.map((clusterId) => round.waitBriefly(checkDue(clusterId))));
    },
  });
  onShutdown(
    onRunEvent('*', ({ runId, what }) => {
      if (what === 'changed')
        afterRun(runId, containers, changed).catch((error: unknown) => job.report(error));
    }),
  );
  onShutdown(
    onStatusChange((status) => void noteOutages(status).catch((error: unknown) => job.report(error))),
  );
  const running = new Map<string, boolean>();
  // What could not be read while a node was down can be read now.
  onStatusChange((status, before) => {
    const wasRunning = running.get(status.clusterId);
    running.set(status.clusterId, isRunning(status));
    if (!before || wasRunning || !running.get(status.clusterId)) return;
    const memory = memoryOf(status.clusterId);
    memory.triedAt = 0;
    // The nodes may have come back in other containers, and units that were starting looked incomplete.
    memory.outdated.add('services');
    memory.outdated.add('containers');
    if (containerReport(status.clusterId).at) containers.runSoon();
  });
}

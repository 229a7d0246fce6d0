import 'server-only';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { onShutdown } from '@/lib/core/async/shutdown';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { isFuture } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { configurationSettings } from '@/lib/platform/settings/configuration';
import { onRunEvent } from '@/lib/runs/events';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunStatus } from '@/lib/runs/view';
import { checkDrift, isNotDeployed } from './drift';
import { refreshRestartMarks } from './restart-marks';
import { forgetView } from './view';

const TICK_MS = 30_000;
const MINUTE = 60_000;
/** Run kinds that write configuration and so invalidate the last drift check. */
const WRITING = ['deploy', 'configure', 'setup', 'upgrade-rollback'];

async function due(): Promise<string[]> {
  const { driftMinutes } = await configurationSettings();
  const before = Date.now() - driftMinutes * MINUTE;
  const clusters = await db().cluster.findMany({
    where: {
      deployedAt: { not: null },
      // A cluster without a revision or a deployment has no stored files to compare with.
      OR: [
        { revisions: { some: { status: 'applied' } } },
        { runs: { some: { kind: 'deploy', status: 'succeeded' } } },
      ],
    },
    select: { id: true, drift: { select: { checkedAt: true } } },
  });
  return clusters
    .filter(
      ({ drift }) => !drift || drift.checkedAt.getTime() <= before || isFuture(drift.checkedAt, Date.now()),
    )
    .map(({ id }) => id);
}

async function checkDue(): Promise<void> {
  for (const clusterId of await due())
    await checkDrift(clusterId, monitoredCluster).catch((err: unknown) => {
      noteFault(err);
      if (!isNotDeployed(err)) logger().warn({ err, clusterId }, 'comparing the configuration failed');
    });
}

/** A run may have changed the config files and restarted nodes. */
async function afterRun(runId: string): Promise<void> {
  const run = await db().run.findUnique({
    where: { id: runId },
    select: { clusterId: true, status: true, kind: true },
  });
  if (!run || activeStatuses.includes(run.status as RunStatus)) return;
  forgetView(run.clusterId);
  if (WRITING.includes(run.kind)) await checkDrift(run.clusterId);
  else await refreshRestartMarks(run.clusterId);
}

/** Starts the periodic drift check and the refresh of restart marks after each run. */
export function startConfigurationJob(): void {
  const job = startJob({
    name: 'config-drift',
    title: { en: 'Check for configuration drift', zh: '检查配置漂移' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    hangsAfterMs: 120 * MINUTE,
    run: checkDue,
  });
  const end = onRunEvent('*', ({ runId, what }) => {
    if (what !== 'changed') return;
    afterRun(runId).catch((err: unknown) => {
      job.report(err);
      if (!isNotDeployed(err)) logger().warn({ err, runId }, 'checking restart marks failed');
    });
  });
  onShutdown(end);
}

import 'server-only';
import { db } from '@/lib/db/client';
import { logger } from '@/lib/logger';
import { onRunEvent } from '@/lib/runs/events';
import { onShutdown } from '@/lib/shutdown';
import { singleton } from '@/lib/singleton';
import { checkCompatibility, storedReport } from './check';

/** After these runs, a cluster may run a version that Deck has not checked. */
const NEW_SERVER = ['take-over', 'deploy', 'upgrade', 'upgrade-rollback', 'upgrade-end', 'restore'];
/** After these, nodes may respond that were down during the last check. */
const STARTING = ['start', 'restart', 'rolling-restart', 'setup'];

/** Checks a cluster if this run succeeded and requires a new check. Throws as `checkCompatibility`. */
export async function checkAfterRun(runId: string): Promise<void> {
  const run = await db().run.findFirst({
    where: { id: runId, status: 'succeeded', cluster: { deployedAt: { not: null } } },
    select: { clusterId: true, kind: true },
  });
  if (!run) return;
  const incomplete = async () => ((await storedReport(run.clusterId))?.nodes.length ?? 0) < 2;
  if (NEW_SERVER.includes(run.kind) || (STARTING.includes(run.kind) && (await incomplete())))
    await checkCompatibility(run.clusterId);
}

/** Starts checking clusters after their runs; once per process. */
export function startCompatibilityJob(): void {
  singleton('compatibility-job', () => {
    const end = onRunEvent('*', ({ runId, what }) => {
      if (what !== 'changed') return;
      checkAfterRun(runId).catch((err: unknown) =>
        logger().warn({ err, runId }, 'the compatibility check failed'),
      );
    });
    onShutdown(end);
    return end;
  });
}

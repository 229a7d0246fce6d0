import { notFound } from 'next/navigation';
import type { ComponentProps, ReactNode } from 'react';
import { cache } from 'react';
import { RunPage } from '@/components/runs/run-page';
import { DroppedPartitions } from '@/components/table-backups/restore/dropped-partitions';
import { HostNames } from '@/components/ui/host-names';
import { runLayout } from '@/lib/cluster/rollout/run-layout';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { hostNames } from '@/lib/inventory/hosts/names';
import { runVersions } from '@/lib/operations/upgrade/run-versions';
import { resultOfRun } from '@/lib/page-data/run-result';
import { wayBack } from '@/lib/partitions/drop/way-back';
import { getRunPlan, getRunView } from '@/lib/runs/queries';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunView } from '@/lib/runs/view';
import { undoOf } from '@/lib/safety/rewind/undo';
import { clusterOr404 } from '../clusters/[clusterId]/cluster';
import { or404 } from '../or-404';

/** Returns a run of the cluster on which the page has checked the user's role. */
export const runOr404 = cache(async (runId: string, clusterId: string | null): Promise<RunView> => {
  const run = await or404(getRunView(runId));
  return run.clusterId === clusterId ? run : notFound();
});

interface Props
  extends Pick<ComponentProps<typeof RunPage>, 'next' | 'otherwise' | 'isPage' | 'ownControls'> {
  runId: string;
  clusterId: string;
  role: RoleName;
}

/** A live run, on its own page or on the page of its task. */
export async function RunSection({ runId, clusterId, role, ...rest }: Props): Promise<ReactNode> {
  const run = await runOr404(runId, clusterId);
  const [plan, cluster, versions, result] = await Promise.all([
    getRunPlan(runId),
    clusterOr404(clusterId),
    runVersions(run),
    rest.next ? undefined : resultOfRun(run),
  ]);
  const isCutShort =
    run.kind === 'drop-partitions' && run.status !== 'succeeded' && !activeStatuses.includes(run.status);
  const dropped = isCutShort ? await wayBack(runId) : undefined;
  const steps = run.stages.flatMap((stage) => stage.steps);
  const recorded = await hostNames(steps.map(({ hostId, host }) => ({ hostId, address: host })));
  const hosts = [...cluster.hostList, ...[...recorded].map(([address, name]) => ({ address, name }))];
  return (
    <HostNames hosts={hosts}>
      <RunPage
        key={runId}
        initial={run}
        versions={versions}
        result={result}
        Dropped={DroppedPartitions}
        otherwise={
          dropped && (
            <DroppedPartitions
              clusterId={clusterId}
              dropped={dropped}
              mayOperate={hasRole(role, 'operator')}
            />
          )
        }
        layout={cluster.destroyed || run.kind === 'destroy' ? undefined : runLayout(plan, cluster.spec)}
        mayOperate={hasRole(role, 'operator')}
        maySkip={hasRole(role, 'administrator')}
        undo={run.status === 'succeeded' ? undefined : undoOf(plan)}
        {...rest}
      />
    </HostNames>
  );
}

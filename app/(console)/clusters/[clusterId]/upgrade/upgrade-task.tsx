import type { ReactNode } from 'react';
import { ClosedUpgrade } from '@/components/operations/upgrade/closed-upgrade';
import { UpgradeHistory } from '@/components/operations/upgrade/history';
import { OpenUpgrade } from '@/components/operations/upgrade/open-upgrade';
import { StartUpgrade } from '@/components/operations/upgrade/start-upgrade';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { withRemedies } from '@/lib/core/remedies/remedies';
import type { pageUser } from '@/lib/identity/auth/session';
import { statusOf } from '@/lib/monitoring/status/status';
import { lastReplicaReport } from '@/lib/operations/replicas/health/check';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import type { UpgradeView } from '@/lib/operations/upgrade/view';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';
import { RunSection } from '../../../runs/run-section';
import { clusterOr404 } from '../cluster';

interface Props {
  clusterId: string;
  user: Awaited<ReturnType<typeof pageUser>>;
  /** The run that the user has just started. The default is the open upgrade's. */
  runId?: string;
}

/** The run that decides what can be done with an open upgrade. */
function currentRun({ state, runId, rollbackRunId }: UpgradeView): string {
  return (['rolling-back', 'rollback-failed'].includes(state) && rollbackRunId) || runId;
}

/** The Upgrade page: the form for a new upgrade, or the progress of the open one with its next step. */
export async function UpgradeTask({ clusterId, user, runId }: Props): Promise<ReactNode> {
  const cluster = await clusterOr404(clusterId);
  if (!cluster.deployed) return null;
  const mayOperate = hasRole(user.role, 'operator');
  const nodes = (statusOf(clusterId)?.nodes ?? [])
    .filter(({ health }) => health !== 'unknown')
    .map(({ alias, health }) => ({ alias, online: health === 'running' }));
  const lacksReplicas = Object.values((await lastReplicaReport(clusterId))?.counts ?? {}).some(Boolean);
  const view = withRemedies(await upgradePage(clusterId, { nodes, lacksReplicas }));
  // Packages belong to all of Deck, so a role on this cluster is not enough to add one.
  const sources = can(user.access, 'operator')
    ? {
        base: await downloadBase(),
        repository: await imageRepository(),
      }
    : undefined;
  const { open } = view;
  const current = open && currentRun(open);
  const shown = runId ?? current;
  const nextStep = open ? (
    <OpenUpgrade
      clusterId={clusterId}
      // The run on the page shows its own errors.
      upgrade={shown === open.rollbackRunId ? { ...open, refused: undefined } : open}
      runId={currentRun(open)}
      mayOperate={mayOperate}
      mayAdminister={hasRole(user.role, 'administrator')}
    />
  ) : (
    <ClosedUpgrade clusterId={clusterId} current={view.current} />
  );
  return (
    <div className="flex flex-col gap-3">
      {shown ? (
        <RunSection
          runId={shown}
          clusterId={clusterId}
          role={user.role}
          ownControls={shown === current}
          next={nextStep}
          otherwise={nextStep}
        />
      ) : (
        <StartUpgrade view={view} sources={sources} mayOperate={mayOperate} />
      )}
      {runId ? null : <UpgradeHistory past={view.past} />}
    </div>
  );
}

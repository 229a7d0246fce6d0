// Gives a review's checks the controllers' replies from which its state was built.
import 'server-only';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { askSettled, siteOf } from '@/lib/cluster/installations/sessions/leader';
import { controllersOf, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { ReviewContext } from '@/lib/runs/review-context';
import { withoutExited } from './exited-nodes';

const keyOf = (controllers: NodeArgs[]): string => JSON.stringify(controllers.map(siteOf));

export const isElecting = ({ leader, quorum }: LeaderView): boolean => quorum && !leader;

/** Asks the controllers now, and keeps their replies in `views`. */
export async function takeSnapshot(
  controllers: NodeArgs[],
  views: ReviewContext['views'] | undefined,
): Promise<LeaderView> {
  const view = await askSettled(controllers);
  views?.set(keyOf(controllers), view);
  return view;
}

/** Returns the snapshot in `context`. Without one, asks the controllers. */
export const seenOrAsked = async (
  controllers: NodeArgs[],
  context: ReviewContext | undefined,
): Promise<LeaderView> => context?.views.get(keyOf(controllers)) ?? askControllers(controllers);

/** Returns the snapshot in `context`, or else a new one, without the nodes that have just exited. */
export async function nodeStatus(
  controllers: NodeArgs[],
  installations: ResolvedInstallation[],
  context: ReviewContext | undefined,
): Promise<LeaderView> {
  const view = context?.views.get(keyOf(controllers)) ?? (await takeSnapshot(controllers, context?.views));
  return withoutExited(view, installations);
}

/** Like `nodeStatus`, but replaces a snapshot taken during an election. For operations that follow the loss of the leader's host. */
export async function statusAfterElection(
  cluster: ResolvedCluster,
  context: ReviewContext,
): Promise<LeaderView> {
  const controllers = controllersOf(cluster);
  const seen = context.views.get(keyOf(controllers));
  if (seen && isElecting(seen)) await takeSnapshot(controllers, context.views);
  return nodeStatus(controllers, cluster.installations, context);
}

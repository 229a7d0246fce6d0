// Gives a review's checks the controllers' replies from which its state was built.
import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { askSettled, siteOf } from '@/lib/cluster/installations/sessions/leader';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { singleton } from '@/lib/core/singleton';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { withoutExited } from './exited-nodes';

interface Scope {
  /** By controllers, because the revert of a node change may ask others than the recorded ones. */
  views?: Map<string, LeaderView>;
}

const scopes = singleton('review-snapshots', () => new AsyncLocalStorage<Scope>());
const keyOf = (controllers: NodeArgs[]): string => JSON.stringify(controllers.map(siteOf));

export const isElecting = ({ leader, quorum }: LeaderView): boolean => quorum && !leader;

/** During `work`, `seenOrAsked` and `nodeStatus` answer from what `freshState` has seen. */
export async function withSnapshot<T>(work: () => Promise<T>): Promise<T> {
  const scope: Scope = { views: new Map() };
  try {
    return await scopes.run(scope, work);
  } finally {
    // Pooled connections and timers inherit the scope, and outlive the work.
    scope.views = undefined;
  }
}

/** Always asks the controllers. */
export async function takeSnapshot(controllers: NodeArgs[]): Promise<LeaderView> {
  const view = await askSettled(controllers);
  scopes.getStore()?.views?.set(keyOf(controllers), view);
  return view;
}

/** Returns the review's snapshot. Outside a review, asks the controllers. */
export const seenOrAsked = async (controllers: NodeArgs[]): Promise<LeaderView> =>
  scopes.getStore()?.views?.get(keyOf(controllers)) ?? askControllers(controllers);

/**
 * Returns the review's snapshot without the nodes that have just exited; outside a review, a new one. `afterElection`
 * also replaces a snapshot taken during an election, for operations that follow the loss of the leader's host.
 */
export async function nodeStatus(
  controllers: NodeArgs[],
  installations: ResolvedInstallation[],
  { afterElection = false }: { afterElection?: boolean } = {},
): Promise<LeaderView> {
  const seen = scopes.getStore()?.views?.get(keyOf(controllers));
  const isUsable = seen && !(afterElection && isElecting(seen));
  return withoutExited(isUsable ? seen : await takeSnapshot(controllers), installations);
}

import 'server-only';
import type { Access } from '@/lib/core/access/access';
import { changeLock } from '@/lib/core/access/change-lock';
import { clusterOf, type Scope } from './scope';

/**
 * Why a handler may run while direct changes are locked. A handler without one counts as changing the cluster.
 * - `reads`: it changes nothing.
 * - `deck-only`: it changes only Deck's own records, and weakens no control.
 * - `request`: it goes through change control, as a run or as a request.
 * - `first-aid`: it stops work in progress, or lets Deck connect again.
 * - `checks-itself`: the answer depends on the input, so the handler calls `changeLock`.
 */
export type Exemption = 'reads' | 'deck-only' | 'request' | 'first-aid' | 'checks-itself';

interface HandlerOptions<I> {
  on?: Scope<I>;
  exempt?: Exemption;
}

/** Throws CHANGE-LOCKED unless the handler is exempt. One that names no cluster or host could change any cluster. */
export async function requireUnlocked<I>(
  input: I,
  { on, exempt }: HandlerOptions<I>,
  access: Access,
): Promise<void> {
  if (exempt) return;
  const clusterId = await clusterOf(input, on);
  const { hostId } = (input ?? {}) as { hostId?: unknown };
  if (clusterId) await changeLock()?.beforeChange(clusterId);
  else await changeLock()?.beforeHostChange(typeof hostId === 'string' ? hostId : undefined, access);
}

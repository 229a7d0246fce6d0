import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { holdsData } from '@/lib/core/topology/roles';
import { statusOf } from '@/lib/monitoring/status/status';
import { isPausing } from '@/lib/protocols/dolphindb/scan-budget';
import { refreshDatabases } from '@/lib/table-backups/policies/known-databases';

const FRESH_MS = { current: 15_000, other: 120_000 };
const DEADLINE_MS = 10_000;
const PARALLEL = 8;

type ListState = 'fresh' | 'listing' | 'failed';

const attempts = () =>
  singleton('search-table-lists', () => new Map<string, { state: ListState; at: number }>());

async function list(clusterId: string): Promise<void> {
  attempts().set(clusterId, { state: 'listing', at: Date.now() });
  const isListed = await untilAborted(refreshDatabases(clusterId), AbortSignal.timeout(DEADLINE_MS)).catch(
    (err: unknown) => logger().debug({ err, clusterId }, 'cannot list databases'),
  );
  attempts().set(clusterId, { state: isListed ? 'fresh' : 'failed', at: Date.now() });
}

/** Returns the state of a cluster's stored list of tables, and starts to renew an old one. It never waits for a node. */
export function renewTableList(clusterId: string, isCurrent: boolean): ListState {
  if (!statusOf(clusterId)?.nodes.some((node) => holdsData(node) && node.health === 'running'))
    return 'failed';
  if (isPausing(clusterId, 'backups')) return 'fresh';
  const last = attempts().get(clusterId);
  if (last && Date.now() - last.at < FRESH_MS[isCurrent ? 'current' : 'other']) return last.state;
  const busy = [...attempts().values()].filter(({ state }) => state === 'listing').length;
  // The others get their turn when the search box asks again.
  if (isCurrent || busy < PARALLEL) void list(clusterId);
  return 'listing';
}

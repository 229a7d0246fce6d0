import 'server-only';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import { logger } from '@/lib/core/logger';
import { isWorker } from '@/lib/core/topology/nodes';
import { overridesIn } from './overrides';
import { processesOn } from './process-starts';
import type { Override } from './types';

/**
 * Returns the command-line options that override the files of these nodes: those of the running process, else those of the
 * stored start command. Data and compute nodes have none, because their agent builds their command line from cluster.cfg.
 */
export async function readOverrides(nodes: readonly NodeArgs[]): Promise<Override[]> {
  const byHost = groupBy(
    nodes.filter((node) => !isWorker(node)),
    ({ hostId }) => hostId,
  );
  const found = [...byHost].map(async ([hostId, own]) => {
    // Reading the same host's files fails too, and that is what the user is shown.
    const running = await processesOn(hostId, own).catch((err: unknown) => {
      logger().debug({ err, hostId }, 'cannot read command lines');
      return undefined;
    });
    return own.flatMap(({ alias, start }) =>
      overridesIn(alias, running?.get(alias)?.args ?? start?.command ?? []),
    );
  });
  return (await Promise.all(found)).flat();
}

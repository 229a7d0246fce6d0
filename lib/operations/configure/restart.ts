import 'server-only';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { processesOn } from '@/lib/cluster/revisions/process-starts';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { gatherOperateFacts, type OperateOptions } from '@/lib/operations/start-stop/facts';
import { operate } from '@/lib/operations/start-stop/operation';

export interface RestartFacts {
  /** Absent if everything restarts. */
  aliases?: string[];
  seen: OperateFacts;
}

export const restartVerbOf = ({ spec }: ResolvedCluster): 'rolling-restart' | 'restart' =>
  capabilitiesOf(spec).rolling ? 'rolling-restart' : 'restart';

/** Returns the operation that restarts the nodes after a change. It has its own input. */
export function restartOperationFor(cluster: ResolvedCluster): ReturnType<typeof operate> {
  return operate(restartVerbOf(cluster));
}

async function gatherFullRestartFacts(cluster: ResolvedCluster): Promise<RestartFacts | undefined> {
  // If the host does not respond, the review reports that its file cannot be written.
  const found = await Promise.all(
    controllersOf(cluster).map((node) => processesOn(node.hostId, [node]).catch(() => undefined)),
  );
  if (found.every((processes) => processes?.size === 0)) return undefined;
  return { seen: await gatherOperateFacts('restart', cluster, undefined, {}) };
}

/** Stopped nodes stay stopped, and read the new values when they start. */
export async function gatherRestartFacts(
  cluster: ResolvedCluster,
  aliases: string[],
  options: OperateOptions = {},
): Promise<RestartFacts | undefined> {
  if (aliases.length === 0) return undefined;
  if (!capabilitiesOf(cluster.spec).rolling) return gatherFullRestartFacts(cluster);
  const seen = await gatherOperateFacts('rolling-restart', cluster, aliases, options);
  const up = [...seen.online, ...seen.controllersUp];
  const running = seen.leader ? aliases.filter((alias) => up.includes(alias)) : aliases;
  return running.length < aliases.length ? gatherRestartFacts(cluster, running, options) : { aliases, seen };
}

// Finds a node's job log on its host, and the clock that its rows follow.

import { posix } from 'node:path';
import type { LaunchRecord } from '@/lib/cluster/installations/launch/store';
import { adoptZone } from '@/lib/cluster/installations/launch/time-zones';
import { logOf, pathsOf } from '@/lib/cluster/installations/paths';
import { findNode } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { type CheckContext, preferringRoot } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { quote } from '@/lib/core/commands/quote';
import { expandForNode } from '@/lib/core/config/expand';
import { isAppError } from '@/lib/core/errors/errors';
import { isWorker } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { hostClock } from './host-clock';
import { HostJobLog } from './host-files';
import { fixedClock } from './node-clock';
import type { NodeLog } from './seek';
import type { Period } from './types';

const LEAST_ZONE_MS = 10 * 60_000;

/** Returns a parameter's value for a node, as the cluster's config files have it. */
export function configured(spec: ClusterSpec, node: NodeArgs, name: string): string | undefined {
  if (isWorker(node)) return expandForNode(spec.nodeSettings, node.alias).get(name)?.value;
  return spec.nodes.find(({ alias }) => alias === node.alias)?.settings?.[name];
}

/** Returns where a node's job log may be, most likely first. The manual does not say where a relative path starts. */
export function jobLogPaths(node: NodeArgs, setting: string | undefined): string[] {
  const { alias } = node;
  const { work, data, log } = pathsOf(node);
  const home = isWorker(node) ? `${data}/${alias}` : data;
  const usual = `${alias}_job.log`;
  const path = setting?.replaceAll('<ALIAS>', () => alias).replace('<HomeDir>', () => home) || usual;
  const logs = [log, posix.dirname(logOf(node))];
  const bases = path === usual ? [...logs, work, home] : [work, home, ...logs];
  return [...new Set(bases.map((base) => posix.resolve(base, path)))];
}

interface Search {
  /** `jobLogFile`, as the running node or else the config has it. */
  setting: string | undefined;
  launches: LaunchRecord[];
  span: Period;
  /** How far the running node says that its local time is ahead. */
  toldAheadMs: number | undefined;
}

/** A stopped node had the zone of its agent, or the one that it was last started with. */
async function processFacts(ctx: CheckContext, node: ResolvedNode, launches: LaunchRecord[]) {
  const processes = await processesOf(ctx, node, [node]);
  const own = findNode(processes, node);
  const parent = node.teller?.hostId === node.hostId ? node.teller : undefined;
  const process = own ?? (parent && findNode(processes, parent));
  const last = launches.find(({ alias, hostId }) => alias === parent?.alias && hostId === node.hostId);
  const recorded = last?.settings.environment.find((each) => each.startsWith('TZ=')) ?? '';
  const zone = process
    ? `{ ${adoptZone(process.pid, process.container === true, `z=${quote(recorded)}`)}; } 2>/dev/null`
    : `unset TZ; ${recorded ? `export ${quote(recorded)}` : ':'}`;
  const option = own?.args.indexOf('-jobLogFile') ?? -1;
  return {
    zone,
    option: option < 0 ? undefined : own?.args[option + 1],
    root: process?.container ? `/proc/${process.pid}/root` : undefined,
  };
}

/**
 * Returns undefined if the node has no job log. Files are read as Deck's own user, never as root, because the path
 * comes from the config. Throws LOG-DENIED and SSH errors.
 */
export async function locateLog(
  ctx: CheckContext,
  node: ResolvedNode,
  { setting, launches, span, toldAheadMs }: Search,
): Promise<(NodeLog & { reader: HostJobLog }) | undefined> {
  const { zone, option, root } = await processFacts(ctx, node, launches);
  const host = await hostClock(preferringRoot(ctx.conn), zone, span, ctx.signal);
  // Deck may not see the process's environment, or the host's zone changed after the node started.
  const differs = toldAheadMs !== undefined && Math.abs(toldAheadMs - host.localAheadMs) > LEAST_ZONE_MS;
  const clock = differs ? fixedClock(toldAheadMs) : host.clock;
  const paths = jobLogPaths(node, setting || option);
  let refusal: unknown;
  for (const path of [...paths, ...(root ? paths.map((each) => root + each) : [])]) {
    const reader = new HostJobLog(ctx, path);
    try {
      const files = await reader.list(host.aheadMs);
      if (files.length > 0) return { reader, files, clock };
    } catch (error) {
      if (!isAppError(error) || error.code !== 'LOG-DENIED') throw error;
      if (paths.includes(path)) refusal ??= error;
    }
  }
  if (refusal) throw refusal;
  return undefined;
}

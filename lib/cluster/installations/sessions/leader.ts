import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { type DdbError, isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import { findLeader, type LeaderView, type OpenSite, openAnyone } from '@/lib/protocols/dolphindb/leader';
import { type ClusterNode, clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import {
  type DdbCredentials,
  type WithLeaderOptions,
  withLeader,
} from '@/lib/protocols/dolphindb/with-leader';
import { openNode } from './open-node';
import { withUnlisted } from './unlisted';

/** Returns a node's address and alias. */
export const siteOf = ({ address, port, alias }: NodeArgs): Site => ({ host: address, port, alias });

/**
 * Returns a function that opens sessions with these controllers, verifying each one's identity first. A site
 * outside the list was named as leader by a verified controller, so it is trusted.
 */
export function opener(controllers: NodeArgs[], { unshared = false } = {}): OpenSite {
  return (site, timeoutMs) => {
    const at = controllers.find(({ address, port }) => address === site.host && port === site.port);
    const node = at ?? controllers.find(({ alias }) => alias === site.alias);
    if (!node) return openAnyone(site, timeoutMs);
    return openNode({ ...node, address: site.host, port: site.port }, timeoutMs, { willAsk: true, unshared });
  };
}

/**
 * Queries all of a cluster's controllers for the leader at once, as guest. A different node at one of their
 * addresses counts as no response. Never throws on network errors.
 */
export async function askLeader(
  controllers: NodeArgs[],
  timeoutMs: number,
  { isThorough = false, asksUnlisted = true, unshared = false } = {},
): Promise<LeaderView> {
  const view = await findLeader(controllers.map(siteOf), {
    timeoutMs,
    isThorough,
    open: opener(controllers, { unshared }),
  });
  return asksUnlisted ? withUnlisted(view, controllers, timeoutMs) : view;
}

const ASK_MS = 3000;
const SETTLE_MS = 2500;

/** Returns the nodes as the leader lists them, or as they answer if its list says nothing. */
export async function listedOrAsked(leader: DdbSession, controllers: NodeArgs[]): Promise<ClusterNode[]> {
  try {
    return await clusterPerf(leader);
  } catch (error) {
    const { nodes = [] } = cannotTellOf(error) ? await askLeader(controllers, ASK_MS) : {};
    if (nodes.length === 0) throw error;
    return nodes;
  }
}

/** For decisions about a stop. Like `askLeader`, but is thorough, and gives a controller that has just started the time to make contact. */
export async function askSettled(controllers: NodeArgs[]): Promise<LeaderView> {
  const until = performance.now() + SETTLE_MS;
  for (;;) {
    const isLast = performance.now() > until;
    const view = await askLeader(controllers, ASK_MS, { isThorough: true });
    if (!view.controllers.some(({ cutOff }) => cutOff) || isLast) return view;
    await sleep(500);
  }
}

/** Returns the finding for another cluster's node on a controller's address, when there is no leader. */
export function strangerIn({ leader, controllers }: LeaderView): DdbError | undefined {
  if (leader) return undefined;
  return controllers.find(({ error }) => isDdbError(error, 'DDB-OTHER-NODE'))?.error;
}

/** Like `withLeader`, but verifies the leader's identity. Runs `work` signed in. */
export function onProvenLeader<T>(
  controllers: NodeArgs[],
  credentials: DdbCredentials,
  work: (session: DdbSession, leader: Site) => Promise<T>,
  options: Omit<WithLeaderOptions, 'open'> = {},
): Promise<T> {
  return sharingSessions(() =>
    withLeader(controllers.map(siteOf), credentials, work, { ...options, open: opener(controllers) }),
  );
}

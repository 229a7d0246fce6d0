// Lets Health follow a user's change of a login at once, instead of in its next round.
import 'server-only';
import { onShutdown } from '@/lib/core/async/shutdown';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';

/** A silent host must not hold up the user's request for longer. */
const WAIT_MS = 10_000;

type Listener = (clusterId: string) => Promise<void>;

const listeners = (): Set<Listener> => singleton('access-listeners', () => new Set<Listener>());

export function onAccessChange(listener: Listener): void {
  listeners().add(listener);
  onShutdown(() => void listeners().delete(listener));
}

async function announce(where: Prisma.ClusterWhereInput): Promise<void> {
  for (const listener of listeners())
    for (const { id } of await db().cluster.findMany({ where, select: { id: true } }))
      await listener(id).catch((err: unknown) =>
        logger().warn({ err, clusterId: id }, 'the checks after a change of access failed'),
      );
}

/** Waits briefly for new checks of these clusters, which then continue in the background. Never throws. */
export const clusterAccessChanged = (where: Prisma.ClusterWhereInput): Promise<void> =>
  untilAborted(announce(where), AbortSignal.timeout(WAIT_MS)).catch(() => undefined);

/** The same for the clusters on these hosts, or behind them. */
export const hostAccessChanged = (where: Prisma.HostWhereInput): Promise<void> =>
  clusterAccessChanged({ hosts: { some: { host: { OR: [where, { via: where }] } } } });

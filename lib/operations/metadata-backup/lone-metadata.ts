import 'server-only';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { latestCredible } from '@/lib/core/time/clock';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { NETWORK_FILE_SYSTEM } from '@/lib/inventory/hosts/probe/check-storage';
import { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';
import { db } from '@/lib/platform/db/client';
import { backupSettings } from './settings';
import { backupOf } from './store';
import { survivorsOf } from './verdict';

const DAY_MS = 86_400_000;
const LEAST_DAYS = 7;
const MOST_BACKUPS = 200;

export interface LoneMetadata {
  alias: string;
  host: string;
  /** Older copies do not count. */
  days: number;
}

function isOnNetworkDrive(path: string, facts: unknown): boolean {
  const mounts = HostFacts.shape.mounts.safeParse((facts as Partial<HostFacts> | null)?.mounts).data ?? [];
  const [nearest] = mounts
    .filter((each) => isWithin(path, each.path))
    .sort((a, b) => b.path.length - a.path.length);
  return NETWORK_FILE_SYSTEM.test(nearest?.fsType ?? '');
}

/** Returns a cluster's only controller, if no recent backup of its metadata would survive its host. */
export async function loneMetadata(
  clusterId: string,
  spec: ClusterSpec,
  now: number,
): Promise<LoneMetadata | undefined> {
  const [controller, second] = nodesOf(spec, 'controller');
  if (!controller || second) return undefined;
  const { alias, host } = controller;
  const { enabled, everyHours } = await backupSettings(clusterId);
  const days = Math.max(LEAST_DAYS, enabled ? Math.ceil((2 * everyHours) / 24) : 0);
  const backups = await db().backup.findMany({
    where: { clusterId, createdAt: { gte: new Date(now - days * DAY_MS), lte: latestCredible(now) } },
    orderBy: { createdAt: 'desc' },
    take: MOST_BACKUPS,
  });
  const locations = backups
    .map(backupOf)
    .flatMap((backup) =>
      backup.places.flatMap((place) => (place.nodes.includes(alias) ? survivorsOf(backup, place) : [])),
    );
  const hosts = await db().host.findMany({
    where: { id: { in: [...new Set(locations.map(({ hostId }) => hostId))] } },
    select: { id: true, address: true, nodeAddress: true, facts: true },
  });
  const survives = hosts.some(
    ({ id, address, nodeAddress, facts }) =>
      (nodeAddress || address) !== host ||
      locations.some(({ hostId, path }) => hostId === id && isOnNetworkDrive(path, facts)),
  );
  return survives ? undefined : { alias, host, days };
}

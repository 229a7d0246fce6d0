import 'server-only';
import { hostsRejectingSsh } from '@/lib/cluster/records/rejected-logins';
import type { Access } from '@/lib/core/access/access';
import { getHost, listHosts } from '@/lib/inventory/hosts/queries';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { statusHub } from './hub';

/** Returns the addresses of hosts whose nodes are all unreachable. */
function silentHosts(): Set<string> {
  const silent = new Map<string, boolean>();
  for (const { status } of statusHub().pollers.values())
    for (const { host, health } of status?.nodes ?? [])
      if (health !== 'unknown') silent.set(host, (silent.get(host) ?? true) && health === 'unreachable');
  return new Set([...silent].flatMap(([host, none]) => (none ? [host] : [])));
}

const now = (host: HostRow, silent: Set<string>): HostRow =>
  silent.has(host.nodeAddress ?? host.address) ? { ...host, silent: true } : host;

/** Returns the inventory's hosts with their live status. */
export async function hostsNow(access: Access): Promise<HostRow[]> {
  const silent = silentHosts();
  const rejected = await hostsRejectingSsh();
  return (await listHosts(access)).map((host) =>
    now(rejected.has(host.id) ? { ...host, rejected: true } : host, silent),
  );
}

/** Returns one host with its live status, or undefined. */
export async function hostNow(id: string, access: Access): Promise<HostRow | undefined> {
  const host = await getHost(id, access);
  return host && now(host, silentHosts());
}

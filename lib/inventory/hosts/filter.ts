import type { HostRow } from './schemas';

/** Returns the hosts whose name, addresses or cluster names contain the text, ignoring case. */
export function filterHosts(hosts: HostRow[], text: string): HostRow[] {
  const wanted = text.trim().toLowerCase();
  return hosts.filter(({ name, address, nodeAddress = '', clusters }) =>
    [name, address, nodeAddress, ...clusters.map((cluster) => cluster.name)].some((each) =>
      each.toLowerCase().includes(wanted),
    ),
  );
}

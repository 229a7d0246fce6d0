import 'server-only';
import { quote } from '@/lib/core/commands/quote';
import { isIp } from '@/lib/core/lint/addresses';
import { addressProblem } from '@/lib/core/topology/address';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { allMembers, type FoundCluster, type HostAt } from './clusters';

const MAX_NAMES = 200;

/** Returns the inventory hosts behind the host names that no running controller or agent explains, as the cluster's first server resolves them. */
export async function resolveNames(
  cluster: FoundCluster,
  inventory: HostAt[],
): Promise<Record<string, HostAt>> {
  const members = allMembers(cluster);
  const known = new Set([
    ...members.map(({ site }) => site.host),
    ...inventory.map(({ address }) => address),
  ]);
  const names = cluster.spec.hosts
    .map(({ address }) => address)
    .filter((name) => !known.has(name) && !isIp(name) && !addressProblem(name))
    .slice(0, MAX_NAMES);
  if (names.length === 0 || !members[0]) return {};
  // In parallel and with a limit: on a server without DNS each unknown name takes seconds.
  const command = `for n in ${names.map(quote).join(' ')}; do
  timeout 3 getent ahostsv4 "$n" 2>/dev/null | { read -r a _ && echo "$n $a"; } &
done; wait`;
  const { stdout } = await withHost(members[0].host.id, (conn) =>
    conn.exec(command, { timeoutMs: 10_000, label: 'resolve host names' }),
  );
  const found = stdout.split('\n').flatMap((line) => {
    const [name = '', ip] = line.split(' ');
    const host = inventory.find(({ address }) => address === ip);
    return host && names.includes(name) ? [[name, host] as const] : [];
  });
  return Object.fromEntries(found);
}

import type { Finding } from '@/lib/core/finding';
import { groupBy } from '@/lib/core/group-by';
import { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';
import { preChecks } from '@/lib/inventory/hosts/probe/pre-checks';

const HOSTS_NAMED = 5;

/** Returns the warnings from each host's last check. Hosts with the same warning share one finding. */
export function hostWarnings(hosts: { address: string; facts: unknown }[], containers: boolean): Finding[] {
  const all = hosts.flatMap(({ address, facts }) => {
    const parsed = HostFacts.safeParse(facts);
    return (parsed.success ? preChecks(parsed.data, { containers }) : [])
      .filter(({ severity }) => severity === 'warning')
      .map((finding) => ({ address, finding }));
  });
  const groups = groupBy(all, ({ finding }) => `${finding.rule} ${finding.message.en} ${finding.seen}`);
  return [...groups.values()].flatMap((group) => {
    const named = group.slice(0, HOSTS_NAMED).map(({ address }) => address);
    const host = named.join(', ') + (group.length > HOSTS_NAMED ? ` … (${group.length})` : '');
    return group.slice(0, 1).map(({ finding }) => ({ ...finding, host }));
  });
}

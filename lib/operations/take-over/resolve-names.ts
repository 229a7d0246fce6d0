import 'server-only';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isIp } from '@/lib/core/lint/addresses';
import { addressProblem } from '@/lib/core/topology/address';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { allMembers, type FoundCluster, type HostAt } from './clusters';

const MAX_NAMES = 200;

const lookUpFailed = (host: string, failures: string[]): Finding =>
  finding.warning('TAKE-NAME-UNCHECKED', {
    en: `Deck could not tell which hosts the listed names refer to, because their look-up on ${host} did not finish.`,
    zh: `${host} 上的域名解析未能完成，Deck 无法确定所列名称对应哪些主机。`,
    host,
    seen: failures.sort().join('\n'),
    remedy: {
      en: 'Repair DNS on that host, or add the names to its /etc/hosts. Then scan again.',
      zh: '请修复该主机的 DNS，或将这些名称写入其 /etc/hosts，然后重新扫描。',
    },
  });

/** Returns the inventory hosts behind the host names that no running controller or agent explains, as the cluster's first server resolves them. */
export async function resolveNames(
  cluster: FoundCluster,
  inventory: HostAt[],
): Promise<{ named: Record<string, HostAt>; findings: Finding[] }> {
  const members = allMembers(cluster);
  const known = new Set([
    ...members.map(({ site }) => site.host),
    ...inventory.map(({ address }) => address),
  ]);
  const names = cluster.spec.hosts
    .map(({ address }) => address)
    .filter((name) => !known.has(name) && !isIp(name) && !addressProblem(name))
    .slice(0, MAX_NAMES);
  if (names.length === 0 || !members[0]) return { named: {}, findings: [] };
  // In parallel and with a limit: on a server without DNS each unknown name takes seconds.
  const command = `for n in ${names.map(quote).join(' ')}; do
  { said=$(timeout 3 getent ahostsv4 "$n" 2>&1); status=$?
    case $status in 0) set -- $said; echo "$n $1" ;; 2) ;; 124) echo "$n: timeout (3 s)" ;; *) echo "$n: exit $status" $said ;; esac; } &
done; wait`;
  const { stdout } = await withHost(members[0].host.id, (conn) =>
    conn.exec(command, { timeoutMs: 10_000, label: 'resolve host names' }),
  );
  const found = stdout.split('\n').flatMap((line) => {
    const [name = '', ip] = line.split(' ');
    const host = inventory.find(({ address }) => address === ip);
    return host && names.includes(name) ? [[name, host] as const] : [];
  });
  const failures = stdout.split('\n').filter((line) => /^\S+: /.test(line));
  const findings = failures.length > 0 ? [lookUpFailed(members[0].host.name, failures)] : [];
  return { named: Object.fromEntries(found), findings };
}

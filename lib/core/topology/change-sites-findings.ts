import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { addressProblem } from './address';
import type { NodeChange } from './change-nodes';
import { siteChanges, specWithSites } from './change-sites';
import { type Claims, noClaims, ofClusters, portFinding, portOwners } from './claims';
import type { ClusterSpec } from './spec';

const notAlone = finding.error('SETUP-SITES-ALONE', {
  en: 'A change of ports or addresses cannot also add, move, remove or alter nodes.',
  zh: '修改端口或地址时，不能同时添加、迁移、移除节点或修改节点的其他属性。',
  remedy: { en: 'Make these changes one after the other.', zh: '请分别执行这些变更。' },
});

function* addressFindings({ hosts }: ClusterSpec, { addresses = [] }: NodeChange): Iterable<Finding> {
  const known = hosts.map(({ address }) => address);
  for (const [at, { host, address }] of addresses.entries()) {
    const isRepeated = addresses.slice(0, at).some((each) => each.host === host || each.address === address);
    const problem =
      addressProblem(address) ||
      (!known.includes(host) && {
        en: `${host} is not a host of this cluster`,
        zh: `${host} 不是本集群的主机`,
      }) ||
      ((isRepeated || known.includes(address)) && {
        en: 'each host needs one address of its own',
        zh: '每台主机须有且只有一个独立的地址',
      });
    if (problem)
      yield finding.error('SETUP-SITES-INVALID', {
        en: `${host} cannot get the address “${address}”: ${problem.en}.`,
        zh: `无法将 ${host} 的地址改为“${address}”：${problem.zh}。`,
        remedy: { en: 'Correct the address.', zh: '请更正地址。' },
        host,
      });
  }
}

/** Returns the findings for a change in place. Two nodes may swap their ports, because all nodes stop. */
export function siteFindings(spec: ClusterSpec, change: NodeChange, claims: Claims = noClaims): Finding[] {
  const invalid = [...addressFindings(spec, change)];
  if (invalid.length > 0) return invalid;
  const { hosts, add, remove, settings = [], ha } = change;
  const pairs = siteChanges(spec, change).filter(
    ({ from, to }) => from.zone === to.zone && from.computeGroup === to.computeGroup,
  );
  const count = new Set(pairs.map(({ to }) => to.alias)).size;
  if (add.length > count || remove.length > count || hosts.length + settings.length > 0 || ha !== undefined)
    return [notAlone];
  const { nodes } = specWithSites(spec, change);
  // The review asks the hosts about other programs.
  const ownerOf = portOwners(ofClusters(claims));
  return pairs.flatMap(({ from, to: { alias, host, port } }) => {
    if (!Number.isInteger(port) || port < 1 || port > 65535)
      return finding.error('V-TOP-04', {
        en: `“${port}” is not a valid port`,
        zh: `“${port}”不是合法的端口`,
        alias,
      });
    const clash = nodes.find((other) => other.alias !== alias && other.host === host && other.port === port);
    if (clash)
      return finding.error('V-TOP-03', {
        en: `Port ${port} on ${host} is used by ${clash.alias}`,
        zh: `${host} 的端口 ${port} 已被 ${clash.alias} 使用`,
        alias,
      });
    const owner = from.port !== port && ownerOf({ host: from.host, port });
    return owner ? { ...portFinding({ host, port }, owner, port), alias } : [];
  });
}

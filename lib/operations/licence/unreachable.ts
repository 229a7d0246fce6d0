import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { LicencePrediction } from './predict';
import type { HostLicence, NodeLicence } from './view';

type NodeLocation = Pick<ResolvedInstallation, 'hostId' | 'dir'>;

const at = (a: NodeLocation) => (b: NodeLocation) => a.hostId === b.hostId && a.dir === b.dir;

/** Returns the installations that could not be inspected. A missing licence file does not count. */
export function unreachable(hosts: HostLicence[]): HostLicence[] {
  return hosts.filter(({ error }) => error && error.code !== 'LICENCE-MISSING');
}

/** Returns the findings for unreachable hosts. The user can skip them by typing their addresses, if no node runs there and no restart is needed. */
export function unreachableFindings(
  hosts: HostLicence[],
  nodes: NodeLicence[],
  prediction: LicencePrediction,
): Finding[] {
  const away = unreachable(hosts);
  if (away.length === 0) return [];
  const host = [...new Set(away.map(({ address }) => address))].join(' ');
  const needed =
    nodes.some((node) => node.loaded !== undefined && away.some(at(node))) ||
    prediction.nodes.some(({ way }) => way === 'restart');
  const item = finding.error('LICENCE-HOST', {
    en: `Deck cannot access the licence file on ${host}, so the file cannot be replaced.`,
    zh: `Deck 无法访问 ${host}，不能替换该处的授权许可文件。`,
    host,
  });
  if (needed) {
    const remedy = {
      en: 'Make the host reachable over SSH first. You cannot skip this host, because its nodes need the new licence file now.',
      zh: '请先恢复与该主机的 SSH 连接。该主机上的节点现在就需要新的授权许可文件，因此不能跳过该主机。',
    };
    return [{ ...item, remedy }];
  }
  const remedy = {
    en: 'Bring the host back online, or update the licence on the other hosts only. You can skip this host because none of its nodes is running. A skipped host keeps the old licence file until you replace the licence again.',
    zh: '请先恢复该主机，或只更换其他主机上的授权许可。该主机上没有运行中的节点，因此可以跳过；跳过后，它会保留旧的授权许可文件，直到您再次更换授权许可。',
  };
  return [{ ...item, remedy, accept: 'word' }];
}

/** Returns the installations whose file can be replaced now. */
export function reachable<T extends NodeLocation>(installations: T[], hosts: HostLicence[]): T[] {
  const away = unreachable(hosts);
  return installations.filter((each) => !away.some(at(each)));
}

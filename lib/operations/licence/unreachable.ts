import { asked, type Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { nodesThere } from '@/lib/safety/skipped-hosts/findings';
import { hostsToSkip, type SkippedHost, withNodes } from '@/lib/safety/skipped-hosts/skip';
import type { ClusterState } from '@/lib/state/types';
import type { HostLicence } from './view';

/** Returns the hosts that keep their old file: also those on which Deck cannot inspect it. A missing file does not count. */
export function skippedOf(state: ClusterState, files: HostLicence[]): SkippedHost[] {
  const ids = [
    ...hostsToSkip(state, 'licence').map(({ id }) => id),
    ...files.flatMap(({ hostId, error }) => (error && error.code !== 'LICENCE-MISSING' ? hostId : [])),
  ];
  return state.hosts.filter(({ id }) => ids.includes(id)).map((host) => withNodes(state, host));
}

/** The user confirms by typing the hosts' addresses. */
export function skipFindings(state: ClusterState, skipped: SkippedHost[]): Finding[] {
  if (skipped.length === 0) return [];
  const host = skipped.map(({ address }) => address).join(' ');
  const nodes = nodesThere({ running: skipped.flatMap(({ running }) => running) });
  const item = finding.error('LICENCE-HOST', {
    en: `Deck cannot access the licence file on ${host}, so the old licence stays in use there. ${nodes.en}`,
    zh: `Deck 无法访问 ${host} 上的授权许可文件，该处将继续使用旧的授权许可。${nodes.zh}`,
    host,
    remedy: {
      en: 'Make the host reachable over SSH, and its licence file readable.',
      zh: '请恢复与该主机的 SSH 连接，并确保其授权许可文件可读。',
    },
  });
  if (skipped.length === state.hosts.length) return [item];
  const remedy = {
    en: 'Confirm to replace the licence on the other hosts now. Deck offers to replace the rest when the host is back.',
    zh: '确认后将立即更换其余主机上的授权许可。该主机恢复后，Deck 会提示为其更换。',
  };
  return [asked(item, { remedy, accept: 'word' })];
}

export const cannotRoll: Finding = finding.error('LICENCE-ROLLING', {
  en: 'Some nodes need a restart for this licence, and a rolling restart is not possible while a controller’s host is down.',
  zh: '部分节点需要重启才能使用该授权许可，但控制节点所在主机停机期间无法滚动重启。',
  remedy: {
    en: 'Choose to restart the whole cluster, or bring the host back first.',
    zh: '请选择重启整个集群，或先恢复该主机。',
  },
});
